// Writes as they arrive, and how far the latest of them has spread.
import {fetchJson} from './agent.js';
import {Delays} from './delays.js';
import {command, make, number, plural, rewrite, shorten, span, table} from './elements.js';
import {brief, isOwn, label, path} from './entries.js';
import * as swarm from './swarm.js';

export const id = 'writes';
export const title = 'Writes as they spread';

const ROWS = 8;
const SHOW_MILLIS = 500;
const POLL_MILLIS = 200;
/** The page stops tracking a write that has not reached every member after this many polls. */
const POLLS_MAX = 50;

export function fill(container, shown) {
  const what = make('p', {class: 'spread'}, 'No writes since the page was opened.');
  const meter = make('progress', {max: '1', value: '0', 'aria-label': 'estimated share of the members that have the latest write'});
  const rows = make('tbody');
  const chart = make('figure', {}, make('figcaption', {}, 'Delay from a write to its arrival at this agent'));
  const rate = make('p', {class: 'faint'});
  container.append(what, meter, table('latest writes', ['key', 'value', 'written by', 'arrived after'], rows),
  rate, chart, make('p', {class: 'faint'}, 'Delays are measured across two clocks, those of the writer and this agent. '
    + 'The spread is estimated from the members that this agent has gossiped with since the write.'), command('watch'));
  const delays = new Delays(chart);
  let latest = [];
  let arrived = 0;
  let following = false;

  function show() {
    rewrite(rows, latest.map(({entry, delayMillis, ended}) => ({texts: [shorten(label(entry), 40), ended ? 'expired' : brief(entry),
      shorten(swarm.nameOf(entry.owner), 30), entry.owner === swarm.self?.id ? 'written here' : span(delayMillis)]})),
    () => make('tr', {}, make('th', {scope: 'row'}), make('td', {class: 'value'}), make('td'), make('td')));
  }

  async function follow(entry) {
    following = true;
    try {
      for (let i = 0; i < POLLS_MAX && !document.hidden; i++) {
        // Only the group: asking every agent of a tree is too expensive to poll.
        const {share, samples, ageMillis, coverage} = await fetchJson(path('convergence', entry, {scope: entry.scope, group: true}));
        const whom = coverage?.scope === 'group' ? 'members of this group' : 'members';
        meter.value = share;
        what.textContent = shorten(label(entry), 40) + (share === 1
          ? ' appears to be on all ' + whom
          : ' is on about ' + number(100 * share) + ' % of the ' + whom + ', ' + span(ageMillis) + ' after the write (' + plural(samples, 'member') + ' sampled)');
        if (share === 1) {
          break;
        }
        await new Promise(resolve => setTimeout(resolve, POLL_MILLIS));
      }
    } catch {
      what.textContent = ''; // the entry is gone, or the agent is unreachable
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
