// Draws the members as a ring, and each write that arrives as a line from the agent that wrote it.
import {places} from './places.js';
import {shorten} from './format.js';

const NAMES_MAX = 24;
/** Up to this many members get a small ring, which leaves room for more on a phone's first screen. */
const FEW = 8;
const SPACING_MAX = 34;
const FLIGHT_MILLIS = 700;
/** The length of a moving line, as a fraction of its path. */
const TRAIL = 0.25;
const FLIGHTS_MAX = 200;
/** The minimum interval between redraws of a large ring. The lines still move in every frame. */
const DRAW_MILLIS = 100;
const LARGE = 2_000;
const STILL = matchMedia('(prefers-reduced-motion: reduce)');

export class Ring {
  #dots;
  #lines;
  #members = [];
  #places = new Map();
  #spacing = SPACING_MAX;
  #flights = [];
  #colours = {};
  #marked = null;
  #leader = null;
  #drawn = 0;
  #due = false;
  #closed = new AbortController();
  #resizes = new ResizeObserver(() => this.#fit());
  #size = {width: 0, height: 0, scale: 1};

  /** Takes two stacked canvases: one for the dots, and one above it for the lines. */
  constructor(dots, lines) {
    this.#dots = dots;
    this.#lines = lines;
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => this.#paint(), {signal: this.#closed.signal});
    this.#resizes.observe(dots.parentElement);
    this.#fit();
  }

  close() {
    this.#closed.abort();
    this.#resizes.disconnect();
  }

  /** Shows the members, which must be in ring order. */
  show(members, leader) {
    const moved = members.length !== this.#members.length
      || members.some((member, i) => member.id !== this.#members[i].id || member.name !== this.#members[i].name);
    this.#members = members;
    this.#leader = leader;
    if (moved) {
      this.#fit();
      this.#place();
    }
    this.#draw();
  }

  /** Animates a write from one member to another, if both are on the ring. */
  fly(from, to) {
    const start = this.#places.get(from);
    const end = this.#places.get(to);
    if (!start || !end || document.hidden || STILL.matches) {
      return;
    }
    if (this.#flights.length === 0) {
      requestAnimationFrame(now => this.#frame(now));
    }
    if (this.#flights.length < FLIGHTS_MAX) {
      this.#flights.push({start, end, since: performance.now()});
    }
  }

  /** Returns the member at a point of the canvas, or null. */
  at(x, y) {
    const left = x - this.#size.width / 2;
    const down = y - this.#size.height / 2;
    let best = null;
    let least = Math.max(12, this.#spacing) ** 2 / 2;
    for (const member of this.#members) {
      const place = this.#places.get(member.id);
      const distance = (place.x - left) ** 2 + (place.y - down) ** 2;
      if (distance < least) {
        least = distance;
        best = member;
      }
    }
    return best;
  }

  mark(id) {
    if (this.#marked !== id) {
      this.#marked = id;
      this.#draw();
    }
  }

  /** Returns whether the ring is small enough for names. */
  #isNamed() {
    return this.#members.length <= NAMES_MAX;
  }

  #fit() {
    const width = this.#dots.parentElement.clientWidth;
    const height = Math.min(width, this.#members.length <= FEW ? 220 : this.#isNamed() ? 340 : 420);
    if (width === 0 || (width === this.#size.width && height === this.#size.height)) {
      return;
    }
    const scale = Math.min(2, devicePixelRatio || 1);
    this.#size = {width, height, scale};
    for (const canvas of [this.#dots, this.#lines]) {
      canvas.width = width * scale;
      canvas.height = height * scale;
      canvas.style.height = height + 'px';
    }
    this.#place();
    this.#paint();
  }

  #place() {
    if (this.#size.width === 0) {
      return; // not visible yet
    }
    const named = this.#isNamed();
    // Leave a margin for the names around the ring.
    const radius = named ? Math.min(this.#size.height / 2 - 40, this.#size.width / 2 - 76) : this.#size.height / 2 - 16;
    const {all, spacing} = places(this.#members.length, radius, radius * 0.36, SPACING_MAX);
    this.#spacing = spacing;
    this.#places = new Map(this.#members.map((member, i) => [member.id, all[i]]));
  }

  #paint() {
    const style = getComputedStyle(document.documentElement);
    for (const name of ['alive', 'suspect', 'dead', 'text', 'faint', 'write', 'back']) {
      this.#colours[name] = style.getPropertyValue('--' + name).trim();
    }
    this.#draw();
  }

  #draw() {
    if (this.#due) {
      return;
    }
    this.#due = true;
    const wait = this.#members.length > LARGE ? DRAW_MILLIS - (performance.now() - this.#drawn) : 0;
    setTimeout(() => requestAnimationFrame(now => {
      this.#due = false;
      this.#drawn = now;
      this.#drawDots();
    }), Math.max(0, wait));
  }

  #clear(canvas) {
    const context = canvas.getContext('2d');
    const {width, height, scale} = this.#size;
    context.setTransform(scale, 0, 0, scale, 0, 0);
    context.clearRect(0, 0, width, height);
    context.translate(width / 2, height / 2);
    return context;
  }

  #drawDots() {
    if (this.#size.width === 0) {
      return;
    }
    const context = this.#clear(this.#dots);
    const size = Math.max(1.2, Math.min(9, this.#spacing * 0.36));
    for (const status of ['alive', 'suspect', 'dead']) {
      context.fillStyle = this.#colours[status];
      context.beginPath();
      for (const member of this.#members) {
        if (member.status === status) {
          this.#shape(context, this.#places.get(member.id), status, status === 'alive' ? size : Math.max(size, 3));
        }
      }
      if (status === 'dead') {
        context.strokeStyle = this.#colours.dead;
        context.lineWidth = Math.max(1.5, size * 0.5);
        context.stroke();
      } else {
        context.fill();
      }
    }
    this.#outline(context, this.#leader, size + 4, 'write');
    this.#outline(context, this.#marked, size + 7, 'text');
    if (this.#isNamed()) {
      this.#name(context, size);
    }
  }

  /** Encodes the status in the shape too, for colour-blind users. */
  #shape(context, {x, y}, status, size) {
    if (status === 'alive' && size < 3) {
      context.rect(x - size, y - size, 2 * size, 2 * size);
    } else if (status === 'alive') {
      context.moveTo(x + size, y);
      context.arc(x, y, size, 0, 2 * Math.PI);
    } else if (status === 'suspect') {
      context.moveTo(x, y - size * 1.2);
      context.lineTo(x + size * 1.2, y + size);
      context.lineTo(x - size * 1.2, y + size);
      context.closePath();
    } else {
      context.moveTo(x - size, y - size);
      context.lineTo(x + size, y + size);
      context.moveTo(x - size, y + size);
      context.lineTo(x + size, y - size);
    }
  }

  #outline(context, id, size, colour) {
    const place = this.#places.get(id);
    if (place) {
      context.strokeStyle = this.#colours[colour];
      context.lineWidth = 2;
      context.beginPath();
      context.arc(place.x, place.y, size, 0, 2 * Math.PI);
      context.stroke();
    }
  }

  #name(context, size) {
    context.font = '13px system-ui, sans-serif';
    context.textBaseline = 'middle';
    context.fillStyle = this.#colours.text;
    for (const member of this.#members) {
      const {x, y} = this.#places.get(member.id);
      const far = (size + 10) / Math.hypot(x, y);
      const side = Math.abs(x) < 12 ? 'center' : x > 0 ? 'left' : 'right';
      context.textAlign = side;
      const away = side === 'center' ? 1.6 * far : far;
      const characters = side === 'center' ? 30 : Math.floor((this.#size.width / 2 - Math.abs(x) - size - 12) / 7);
      if (characters >= 3) {
        context.fillText(shorten(member.name, characters), x * (1 + far), y * (1 + away));
      }
    }
  }

  /** Draws all lines as one path, because each stroke has a fixed cost. */
  #frame(now) {
    const context = this.#clear(this.#lines);
    this.#flights = this.#flights.filter(flight => now - flight.since < FLIGHT_MILLIS);
    context.strokeStyle = this.#colours.write;
    context.lineWidth = 2;
    context.beginPath();
    for (const {start, end, since} of this.#flights) {
      const head = Math.max(0, (now - since) / FLIGHT_MILLIS);
      const tail = Math.max(0, head - TRAIL);
      context.moveTo(start.x + (end.x - start.x) * tail, start.y + (end.y - start.y) * tail);
      context.lineTo(start.x + (end.x - start.x) * head, start.y + (end.y - start.y) * head);
    }
    context.stroke();
    if (this.#flights.length > 0) {
      requestAnimationFrame(next => this.#frame(next));
    }
  }
}
