const canvas = document.getElementById('agents');
const context = canvas.getContext('2d');
const state = document.getElementById('state');
const figures = document.getElementById('figures');
/** The colours of the states of LivePicture, in order. */
const STATES = ['absent', 'lacks', 'holds', 'stopped'];
const ABSENT = 0;

let states = new Uint8Array(0);
let groupOf = new Int32Array(0);
/** Groups and units by number. Tile 0 has the agents without a group. */
let tiles = [];
/** For each pixel, the index of its agent plus 1, or 0 in a gap. Null if the layout is out of date. */
let owners = null;
/** The cells of the leaders, by agent. */
const cells = new Map();
let image;
let frame = 0;

const number = value => value.toLocaleString('en-US', {maximumFractionDigits: 1});
const colour = name => getComputedStyle(document.documentElement).getPropertyValue(`--${name}`).trim();
const sizeOf = some => some.reduce((sum, tile) => sum + tile.size, 0);

// --- layout -----------------------------------------------------------------------------------------------------------

/** Puts each agent into its group and each group into its unit. Returns the outermost tiles. */
function nest() {
  for (const tile of tiles) {
    Object.assign(tile, {agents: [], children: [], size: 0, box: null});
  }
  for (let agent = 0; agent < states.length; agent++) {
    if (states[agent] !== ABSENT || tiles.length === 1) {
      tiles[groupOf[agent]].agents.push(agent);
    }
  }
  const tops = [];
  for (const tile of tiles.toSorted((one, other) => one.level - other.level)) {
    tile.size = tile.agents.length + sizeOf(tile.children);
    if (tile.size > 0) {
      (tile.parent ? tiles[tile.parent].children : tops).push(tile);
    }
  }
  return tops.reverse();
}

/** Returns the number of rows that makes the parts of a box nearly square. */
function rowsFor(parts, {width, height}) {
  return Math.max(1, Math.min(parts, Math.round(Math.sqrt((parts * height) / width))));
}

/** Returns the start and length of the part of a span between two fractions, in whole pixels. */
function cut(start, length, from, to, gap) {
  const first = Math.round(from * (length + gap));
  return [start + Math.min(first, length - 1), Math.max(1, Math.round(to * (length + gap)) - first - gap)];
}

/** Lays out a strip treemap, which keeps the order of tiles while their sizes change. */
function placeTiles(siblings, box) {
  const all = sizeOf(siblings);
  const rows = Array.from({length: rowsFor(siblings.length, box)}, () => []);
  const side = Math.sqrt((box.width * box.height) / siblings.length);
  const gap = Math.ceil(Math.min(side / 25, 10 * devicePixelRatio));
  let before = 0;
  for (const tile of siblings) {
    rows[Math.floor(((before + tile.size / 2) / all) * rows.length)].push(tile);
    before += tile.size;
  }
  let above = 0;
  for (const row of rows) {
    const size = sizeOf(row);
    const [y, height] = cut(box.y, box.height, above / all, (above + size) / all, gap);
    let left = 0;
    for (const tile of row) {
      const [x, width] = cut(box.x, box.width, left / size, (left + tile.size) / size, gap);
      tile.box = {x, y, width, height};
      if (tile.level === 0) {
        placeAgents(tile);
      } else {
        const pad = Math.floor(Math.min(width, height, 500) / 80);
        placeTiles(tile.children, {x: x + pad, y: y + pad, width: width - 2 * pad, height: height - 2 * pad});
      }
      left += tile.size;
    }
    above += size;
  }
}

function placeAgents({agents, box}) {
  const rows = rowsFor(agents.length, box);
  const gap = box.height / rows >= 8 ? 1 : 0;
  const stride = image.width;
  for (let row = 0; row < rows; row++) {
    const [y, height] = cut(box.y, box.height, row / rows, (row + 1) / rows, gap);
    const [first, count] = cut(0, agents.length, row / rows, (row + 1) / rows, 0);
    for (let column = 0; column < count; column++) {
      const agent = agents[first + column];
      const [x, width] = cut(box.x, box.width, column / count, (column + 1) / count, gap);
      for (let line = y * stride + x; line < (y + height) * stride; line += stride) {
        for (let pixel = line; pixel < line + width; pixel++) {
          owners[pixel] = agent + 1;
        }
      }
      if (cells.has(agent)) {
        cells.set(agent, {x: x + width / 2, y: y + height / 2, side: Math.min(width, height)});
      }
    }
  }
}

function layOut() {
  canvas.width = Math.max(1, canvas.clientWidth * devicePixelRatio);
  canvas.height = Math.max(1, canvas.clientHeight * devicePixelRatio);
  image = context.createImageData(canvas.width, canvas.height);
  owners = new Int32Array(canvas.width * canvas.height);
  cells.clear();
  for (const tile of tiles) {
    cells.set(tile.leader, null);
  }
  placeTiles(nest(), {x: 0, y: 0, width: canvas.width, height: canvas.height});
}

// --- drawing ----------------------------------------------------------------------------------------------------------

function drawAgents() {
  const bytes = STATES.flatMap(name => `${colour(name)}ff`.match(/\w\w/g).map(part => parseInt(part, 16)));
  const palette = new Uint32Array(Uint8Array.from(bytes).buffer);
  const target = new Uint32Array(image.data.buffer);
  for (let pixel = 0; pixel < target.length; pixel++) {
    target[pixel] = owners[pixel] === 0 ? 0 : palette[states[owners[pixel] - 1]];
  }
  context.putImageData(image, 0, 0);
}

/** Draws the backgrounds of the units, the leaders, and a frame where one is missing. */
function drawTree() {
  const [unit, back, leader, above, leaderless] = ['unit', 'back', 'leader', 'above', 'leaderless'].map(colour);
  const shown = tiles.filter(tile => tile.box).sort((one, other) => one.level - other.level);
  context.globalCompositeOperation = 'destination-over';
  for (const {level, box} of shown.filter(tile => tile.level > 0)) {
    context.fillStyle = level % 2 ? unit : back;
    context.fillRect(box.x, box.y, box.width, box.height);
  }
  context.globalCompositeOperation = 'source-over';
  context.lineWidth = 2;
  for (const {level, box, live, leader: agent} of shown) {
    const cell = cells.get(agent);
    if (cell) {
      const radius = Math.max(Math.min(2.5, cell.side), 0.35 * cell.side) + 3 * level * devicePixelRatio;
      const inside = (at, length) => Math.max(radius, Math.min(length - radius, at));
      context.fillStyle = level === 0 ? leader : above;
      context.beginPath();
      context.arc(inside(cell.x, image.width), inside(cell.y, image.height), radius, 0, 2 * Math.PI);
      if (level > 0) {
        context.strokeStyle = 'black';
        context.stroke();
      }
      context.fill();
    } else if (live) {
      context.strokeStyle = leaderless;
      context.strokeRect(box.x + 1, box.y + 1, box.width - 2, box.height - 2);
    }
  }
}

/** Draws once for any number of events, and not at all in a hidden tab. */
function redraw() {
  cancelAnimationFrame(frame);
  frame = requestAnimationFrame(() => {
    if (!owners) {
      layOut();
    }
    drawAgents();
    drawTree();
  });
}

function showStatus(message) {
  // rounded down, so that 100 % means all
  const share = Math.floor((1000 * message.holders) / Math.max(1, message.live)) / 10;
  const count = test => number(tiles.filter(tile => tile.live && test(tile)).length);
  const tree = [
    ['groups', count(tile => tile.level === 0)],
    ['units', count(tile => tile.level > 0)],
    ['without a leader', count(tile => tile.leader < 0)],
  ];
  const items = [
    ['round', number(message.round)],
    ['simulated', `${number(message.swarmSeconds)} s`],
    message.update === 0
      ? ['running', number(message.live)]
      : [`have update ${number(message.update)}:`, `${number(message.holders)} of ${number(message.live)} (${share} %)`],
    ['stopped', number(message.stopped)],
    ...(tiles.length > 1 ? tree : []),
    ['inputs per second', number(Math.round(message.inputsPerSecond))],
    ['seed', String(message.seed)],
  ].map(([name, value]) => {
    const item = document.createElement('span');
    const bold = document.createElement('b');
    bold.textContent = value;
    item.append(`${name} `, bold);
    return item;
  });
  figures.replaceChildren(...items);
  document.body.classList.toggle('tree', tiles.length > 1);
}

function describe(agent) {
  const lines = [`agent ${number(agent)}`];
  for (let at = groupOf[agent]; at !== 0; at = tiles[at].parent) {
    const {level, size, leader} = tiles[at];
    const led = leader < 0 ? 'no leader' : `led by agent ${number(leader)}`;
    lines.push(`${level === 0 ? 'group' : `level-${level} unit`} of ${number(size)}, ${led}`);
  }
  return lines.join('\n');
}

// --- events -----------------------------------------------------------------------------------------------------------

/** Applies the runs that PixelChanges encodes. */
function apply(text, values) {
  const changes = atob(text);
  let at = 0;
  const next = () => {
    let value = 0;
    for (let shift = 0; ; shift += 7) {
      const part = changes.charCodeAt(at++);
      value |= (part & 127) << shift;
      if (part < 128) {
        return value;
      }
    }
  };
  for (let agent = 0; at < changes.length; ) {
    agent += next();
    const end = agent + next();
    values.fill(next(), agent, end);
    agent = end;
  }
}

function onMessage(event) {
  const message = JSON.parse(event.data);
  if (message.agents === 0) {
    return;
  }
  if (message.fresh) {
    states = new Uint8Array(message.agents);
    groupOf = new Int32Array(message.agents);
    state.textContent = `${number(message.agents)} agents`;
  }
  if (message.fresh || message.tiles) {
    tiles = [{level: 0}, ...(message.tiles ?? [])];
    apply(message.moves ?? '', groupOf);
    owners = null;
  }
  apply(message.changes, states);
  showStatus(message);
  if (message.changes || !owners) {
    redraw();
  }
}

matchMedia('(prefers-color-scheme: dark)').addEventListener('change', redraw);
new ResizeObserver(() => {
  owners = null;
  redraw();
}).observe(canvas);
canvas.addEventListener('mousemove', event => {
  const [x, y] = [event.offsetX, event.offsetY].map(offset => Math.floor(offset * devicePixelRatio));
  const owner = owners?.[y * canvas.width + x];
  canvas.title = owner ? describe(owner - 1) : '';
});
const source = new EventSource('changes');
source.addEventListener('picture', onMessage);
source.addEventListener('end', event => {
  onMessage(event);
  source.close();
  state.textContent = `${number(states.length)} agents. The run has finished.`;
});
source.addEventListener('error', () => {
  source.close();
  state.textContent = `${number(states.length)} agents. The simulator has stopped.`;
});
