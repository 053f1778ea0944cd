// Writes as they arrive, and how far the latest of them has spread.
import {href} from './address.js';
import {fetchJson} from './agent.js';
import {Command} from './command.js';
import {Delays} from './delays.js';
import {addressOf, brief, isOwn, label, partOf, path, remark, spreadOf} from './entries.js';
import {plural, shorten, span} from './format.js';
import {AgentLink, Card, Table} from './parts.js';
import * as swarm from './swarm.js';
import {KINDS} from './values.js';
import {html, useLayoutEffect, useListener, useRef, useState, useTopic} from './view.js';

const ROWS = 8;
const SHOW_MILLIS = 500;
const POLL_MILLIS = 200;
/** The page stops tracking a write that has not reached every member after this many polls. */
const POLLS_MAX = 50;

// These outlive the view, so that it has a history when the user returns.
const delays = new Delays();
let latest = [];
let arrived = 0;

swarm.on('entry', change => {
  if (!isOwn(change.entry)) {
    arrived++;
    latest = [{...change, part: partOf(change.entry)}, ...latest.slice(0, ROWS - 1)];
    if (swarm.self && change.entry.owner !== swarm.self.id) {
      delays.add(change.delayMillis);
    }
    swarm.emit('write', change.entry);
  }
});

/** Follows one write at a time, until all members appear to have it. */
function Spread() {
  const [spread, setSpread] = useState(null);
  const state = useRef({following: false, shown: true}).current;
  useLayoutEffect(() => () => {
    state.shown = false;
  }, []);
  useListener('write', async entry => {
    if (state.following) {
      return;
    }
    state.following = true;
    for (let i = 0; i < POLLS_MAX && state.shown && !document.hidden; i++) {
      // Only the group: asking every agent of a tree is too expensive to poll.
      const now = await fetchJson(path('convergence', entry, {scope: entry.scope, group: true})).catch(() => null);
      const found = now && {...now, ...spreadOf(entry, now), entry};
      setSpread(found);
      if (found === null || found.share === 1 || found.onDemand) {
        break;
      }
      await new Promise(resolve => setTimeout(resolve, POLL_MILLIS));
    }
    state.following = false;
  });
  const whom = swarm.inTree ? 'this group' : 'the members';
  return spread && html`
    <p class="spread">${shorten(partOf(spread.entry)?.name ?? label(spread.entry), 40)} ${spread.share === 1 ? 'appears to be on all ' + (swarm.inTree ? 'of this group' : 'members')
      : `is on ${spread.text} of ${whom} after ${span(spread.ageMillis)}`}</p>
    <progress max="1" value=${spread.share} aria-label="Estimated share of the members that have the latest write"/>`;
}

function Chart() {
  const figure = useRef();
  const [rate, setRate] = useState(0);
  useLayoutEffect(() => delays.attach(figure.current), []);
  useLayoutEffect(() => {
    let counted = arrived;
    const timer = setInterval(() => {
      setRate(arrived - counted);
      counted = arrived;
    }, 1_000);
    return () => clearInterval(timer);
  }, []);
  return html`<${Card} id="delays" title="Delay of writes" aside=${html`<span class="faint">${plural(rate, 'write')} a second</span>`}>
    <div ref=${figure}/>
    <p class="faint">From the writer’s clock to this agent’s, so it includes their skew.</p>
  <//>`;
}

/** Appears with the first write from another agent. */
export function DelayChart() {
  useTopic('write', SHOW_MILLIS);
  return !delays.isEmpty() && html`<${Chart}/>`;
}

export function Writes() {
  useTopic('write', SHOW_MILLIS);
  return html`<${Card} id="writes" title="Writes as they spread" aside=${html`<a href=${href('keys')}>All keys</a>`}>
    <${Spread}/>
    <${Table} rows=${latest} empty="No writes since the page was opened." columns=${{
      Key: ({entry, part}) => html`<a href=${part ? href(part.view, part.name) : addressOf(entry)}>${shorten(part?.name ?? label(entry), 40)}</a>`,
      Value: ({entry, ended, part}) => part ? remark('a ' + KINDS[part.view].word) : ended ? remark('expired') : brief(entry, 30),
      By: ({entry}) => html`<${AgentLink} id=${entry.owner}/>`,
      Delay: ({entry, delayMillis}) => entry.owner === swarm.self.id ? 'local' : span(delayMillis),
    }}/>
    <${Command} words=${['watch']}/>
  <//>`;
}
