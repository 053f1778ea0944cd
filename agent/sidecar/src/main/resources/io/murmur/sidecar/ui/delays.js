// A chart of write propagation delays, per second.
import uPlot from './uplot.js';
import {span} from './format.js';

const SECONDS = 120;
/** The maximum number of samples per second. Later ones are ignored. */
const DELAYS_MAX = 500;

export class Delays {
  #container;
  #plot = null;
  #seconds = [];

  constructor() {
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => this.#plot?.redraw(false, true));
  }

  /** Draws into an element every second. Returns a function that stops it; the samples are kept. */
  attach(container) {
    this.#container = container;
    const resizes = new ResizeObserver(() => this.#plot?.setSize(this.#size()));
    resizes.observe(container);
    const timer = setInterval(() => document.hidden || this.#draw(), 1_000);
    this.#draw();
    return () => {
      clearInterval(timer);
      resizes.disconnect();
      this.#plot?.destroy();
      this.#plot = null;
    };
  }

  add(millis) {
    const now = Math.floor(Date.now() / 1_000);
    let last = this.#seconds.at(-1);
    if (last?.at !== now) {
      last = {at: now, delays: []};
      this.#seconds = [...this.#seconds.slice(-SECONDS), last];
    }
    if (last.delays.length < DELAYS_MAX) {
      last.delays.push(millis);
    }
  }

  isEmpty() {
    return this.#seconds.length === 0;
  }

  #size() {
    return {width: this.#container.clientWidth, height: 150};
  }

  /** Draws the last two minutes. */
  #draw() {
    const now = Math.floor(Date.now() / 1_000);
    this.#seconds = this.#seconds.filter(second => second.at > now - SECONDS);
    const times = Array.from({length: SECONDS}, (_, i) => now - SECONDS + 1 + i);
    const median = new Array(SECONDS).fill(null);
    const slowest = new Array(SECONDS).fill(null);
    for (const {at, delays} of this.#seconds) {
      delays.sort((one, other) => one - other);
      median[at - times[0]] = delays[delays.length >> 1];
      slowest[at - times[0]] = delays.at(-1);
    }
    this.#plot ??= this.#createPlot();
    this.#plot.setData([times, median, slowest]);
  }

  #createPlot() {
    const colour = name => () => getComputedStyle(document.documentElement).getPropertyValue('--' + name).trim();
    const axis = {stroke: colour('faint'), grid: {stroke: colour('line'), width: 1}, ticks: {show: false}, font: '12px system-ui, sans-serif'};
    const line = (label, name) => ({label, stroke: colour(name), width: 1.5, spanGaps: false,
      points: {show: true, size: 5, stroke: colour(name), fill: colour(name)}, value: (_, value) => value === null ? '' : span(value)});
    return new uPlot({
      ...this.#size(),
      cursor: {drag: {x: false, y: false}},
      scales: {y: {range: (_, least, most) => [0, Math.max(10, most * 1.1)]}},
      axes: [{...axis, size: 30, space: 90, values: (_, values) => values.map(at => new Date(1_000 * at).toLocaleTimeString('en-GB'))}, {...axis, size: 60, values: (_, values) => values.map(span)}],
      series: [{label: 'time', value: '{HH}:{mm}:{ss}'}, line('median', 'write'), line('slowest', 'suspect')],
    }, [[], [], []], this.#container);
  }
}
