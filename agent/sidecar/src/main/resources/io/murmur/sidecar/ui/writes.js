// Writes as they arrive, and how far the latest of them has spread.
import {ask} from './agent.js';
import {Delays} from './delays.js';
import {command, make, number, plural, rewrite, shorten, span, table} from './elements.js';
import {brief, isOwn, label, path} from './entries.js';
import * as swarm from './swarm.js';

export const id = 'writes';
export const title = 'Writes as they spread';

const ROWS = 8;
const SHOW_MILLIS = 500;
const ASK_MILLIS = 200;
/** The page loses interest in a write that has not reached all after so many questions. */
const ASKS_MAX = 50;

export function fill(home, shown) {
  const what = make('p', {class: 'spread'}, 'None has come since the page was opened.');
  const meter = make('progress', {max: '1', value: '0', 'aria-label': 'estimated share of the members that hold the latest write'});
  const rows = make('tbody');
  const chart = make('figure', {}, make('figcaption', {}, 'From the writing of an entry to its arrival at this agent'));
  const rate = make('p', {class: 'faint'});
  home.append(what, meter, table('latest writes', ['key', 'value', 'written by', 'arrived after'], rows),
  rate, chart, make('p', {class: 'faint'}, 'The time is taken with two clocks, that of the writer and that of this agent. '
    + 'How many others hold a write is an estimate: the agent counts those that it has met since.'), command('watch'));
  const delays = new Delays(chart);
  let latest = [];
  let arrived = 0;
  let following = false;

  function show() {
    rewrite(rows, latest.map(({entry, delayMillis, ended}) => ({texts: [shorten(label(entry), 40), ended ? 'ended' : brief(entry),
      shorten(swarm.nameOf(entry.owner), 30), entry.owner === swarm.self?.id ? 'written here' : span(delayMillis)]})),
    () => make('tr', {}, make('th', {scope: 'row'}), make('td', {class: 'value'}), make('td'), make('td')));
  }

  async function follow(entry) {
    following = true;
    try {
      for (let i = 0; i < ASKS_MAX && !document.hidden; i++) {
        const {share, samples, ageMillis} = await ask(path('convergence', entry, {scope: entry.scope}));
        meter.value = share;
        what.textContent = shorten(label(entry), 40) + (share === 1
          ? ' is on all members, as far as this agent can tell'
          : ' is on about ' + number(100 * share) + ' % of the members, ' + span(ageMillis) + ' after its writing (' + plural(samples, 'member') + ' met)');
        if (share === 1) {
          break;
        }
        await new Promise(resolve => setTimeout(resolve, ASK_MILLIS));
      }
    } catch {
      what.textContent = ''; // the entry is gone, or the agent is
    }
    following = false;
  }

  swarm.on('entry', change => {
    if (isOwn(change.entry)) {
      return;
    }
    arrived++;
    latest = [change, ...latest.slice(0, ROWS - 1)];
    if (swarm.self && change.entry.owner !== swarm.self.id) {
      delays.add(change.delayMillis);
    }
    if (!following && !document.hidden) {
      follow(change.entry);
    }
  });
  swarm.on('members', () => shown(true));
  let listed = 0;
  setInterval(() => {
    if (!document.hidden && listed !== arrived) {
      listed = arrived;
      show();
    }
  }, SHOW_MILLIS);
  let counted = 0;
  setInterval(() => {
    if (!document.hidden && arrived > 0) {
      rate.textContent = plural(arrived - counted, 'write') + ' in the last second';
      delays.draw();
    }
    counted = arrived;
  }, 1_000);
}
