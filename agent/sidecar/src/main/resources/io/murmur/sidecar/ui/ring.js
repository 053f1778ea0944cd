// Draws the members as a ring, and each write that arrives as a line from the agent that wrote it.
import {places} from './places.js';
import {shorten} from './elements.js';

const NAMES_MAX = 24;
const ROOM_MAX = 34;
const FLIGHT_MILLIS = 700;
/** The length of a moving line, as a share of its way. */
const TRAIL = 0.25;
const FLIGHTS_MAX = 200;
/** A large ring is drawn anew so often at most; the lines move at every frame. */
const DRAW_MILLIS = 100;
const LARGE = 2_000;
const STILL = matchMedia('(prefers-reduced-motion: reduce)');

export class Ring {
  #dots;
  #lines;
  #members = [];
  #places = new Map();
  #room = ROOM_MAX;
  #flights = [];
  #colours = {};
  #marked = null;
  #leader = null;
  #drawn = 0;
  #due = false;
  #size = {width: 0, height: 0, scale: 1};

  /** @param dots a canvas, and @param lines another one above it */
  constructor(dots, lines) {
    this.#dots = dots;
    this.#lines = lines;
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => this.#paint());
    new ResizeObserver(() => this.#fit()).observe(dots.parentElement);
    this.#fit();
  }

  /** Shows these members, which are in the order of the ring. */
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

  /** Has a write fly from one member to another. Without a place for one of them there is nothing to see. */
  fly(from, to) {
    const begin = this.#places.get(from);
    const end = this.#places.get(to);
    if (!begin || !end || document.hidden || STILL.matches) {
      return;
    }
    if (this.#flights.length === 0) {
      requestAnimationFrame(now => this.#frame(now));
    }
    if (this.#flights.length < FLIGHTS_MAX) {
      this.#flights.push({begin, end, since: performance.now()});
    }
  }

  /** Returns the member at a point of the canvas, or null. */
  at(x, y) {
    const left = x - this.#size.width / 2;
    const down = y - this.#size.height / 2;
    let best = null;
    let least = Math.max(12, this.#room) ** 2 / 2;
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
    const height = Math.min(width, this.#isNamed() ? 340 : 460);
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
      return; // it is not to be seen yet
    }
    const named = this.#isNamed();
    // The names stand around the ring, so they need room beside it.
    const radius = named ? Math.min(this.#size.height / 2 - 44, this.#size.width / 2 - 76) : this.#size.height / 2 - 8;
    const {all, room} = places(this.#members.length, radius, radius * 0.36, ROOM_MAX);
    this.#room = room;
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

  #begin(canvas) {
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
    const context = this.#begin(this.#dots);
    const size = Math.max(1.2, Math.min(9, this.#room * 0.36));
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

  /** Tells a status by its shape as well, for people who do not see the colours. */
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
      const room = side === 'center' ? 30 : Math.floor((this.#size.width / 2 - Math.abs(x) - size - 12) / 7);
      if (room >= 3) {
        context.fillText(shorten(member.name, room), x * (1 + far), y * (1 + away));
      }
    }
  }

  /** Draws all lines as one, since each stroke costs more than its length. */
  #frame(now) {
    const context = this.#begin(this.#lines);
    this.#flights = this.#flights.filter(flight => now - flight.since < FLIGHT_MILLIS);
    context.strokeStyle = this.#colours.write;
    context.lineWidth = 2;
    context.beginPath();
    for (const {begin, end, since} of this.#flights) {
      const head = Math.max(0, (now - since) / FLIGHT_MILLIS);
      const tail = Math.max(0, head - TRAIL);
      context.moveTo(begin.x + (end.x - begin.x) * tail, begin.y + (end.y - begin.y) * tail);
      context.lineTo(begin.x + (end.x - begin.x) * head, begin.y + (end.y - begin.y) * head);
    }
    context.stroke();
    if (this.#flights.length > 0) {
      requestAnimationFrame(next => this.#frame(next));
    }
  }
}
