// The entry point: the frame around all views, and the choice of a view by its address.
import {render} from './preact.js';
import {current, href} from './address.js';
import {useToken} from './agent.js';
import {Aggregate, Aggregates} from './aggregates.js';
import {Decision, Decisions} from './decisions.js';
import {Events} from './events.js';
import {plural} from './format.js';
import {Jobs} from './jobs.js';
import {Entry, Keys, NewEntry} from './keys.js';
import {Ledger, LedgerKey, LedgerKeys, NewLedgerKey} from './ledger.js';
import {Member} from './member.js';
import {Members} from './members.js';
import {Overview, Problems} from './overview.js';
import {Card, Disabled, Heading} from './parts.js';
import {Service, Services} from './services.js';
import * as swarm from './swarm.js';
import {Trace, Traces} from './traces.js';
import {Tree} from './tree.js';
import * as troubles from './troubles.js';
import {KINDS, Value, Values} from './values.js';
import {html, useLayoutEffect, useRef, useState, useTopic} from './view.js';

/** A page that has been hidden for this long stops its watches. */
const HIDDEN_MILLIS = 5_000;

const SECTIONS = {'': 'Overview', tree: 'Tree', agents: 'Agents', services: 'Services', jobs: 'Jobs', keys: 'Keys', counters: 'Values',
  ledger: 'Ledger', decisions: 'Decisions', events: 'Events', traces: 'Traces'};

/** By the first part of an address: the view, the view if the address has a subject, and the section if it differs. */
const VIEWS = new Map(Object.entries({
  '': {view: Overview},
  tree: {view: Tree},
  agents: {view: Members, ofSubject: Member},
  services: {view: Services, ofSubject: Service},
  jobs: {view: Jobs},
  keys: {view: Keys},
  key: {view: Keys, ofSubject: Entry, section: 'keys'},
  'new-key': {view: NewEntry, section: 'keys'},
  ...Object.fromEntries(Object.keys(KINDS).map(kind => [kind, {view: Values, ofSubject: Value, section: 'counters'}])),
  aggregates: {view: Aggregates, ofSubject: Aggregate, section: 'counters'},
  ledger: {view: Ledger},
  'new-ledger-key': {view: NewLedgerKey, section: 'ledger'},
  'ledger-keys': {view: LedgerKeys, section: 'ledger'},
  'ledger-key': {view: LedgerKeys, ofSubject: LedgerKey, section: 'ledger'},
  decisions: {view: Decisions, ofSubject: Decision},
  events: {view: Events},
  traces: {view: Traces, ofSubject: Trace},
}));

function Unknown() {
  return html`<${Disabled} title="Not found">The page has no view at this address. Go to the <a href="#/">overview</a>.<//>`;
}

function Login() {
  const token = useRef();
  const [tried, setTried] = useState(false);
  useLayoutEffect(() => token.current.focus(), []);

  async function submit(event) {
    event.preventDefault();
    useToken(token.current.value.trim());
    await swarm.connect();
    setTried(true);
  }

  return html`<${Heading} title="Sign in"/><${Card} id="login"><form onSubmit=${submit}>
    <label for="token">This agent requires a token. The page forgets it when you close or reload it.</label>
    <div class="row"><input id="token" ref=${token} type="password" autocomplete="off" required/><button class="primary">Sign in</button></div>
    <p class="bad" role="alert">${tried && swarm.failure?.message}</p>
  </form><//>`;
}

function Menu({section}) {
  const count = troubles.status.problems.length;
  return html`<aside>
    <a class="brand" href="#/">Murmur</a>
    ${swarm.self && html`<a id="status" href="#/" class=${'badge ' + (count > 0 ? 'bad' : 'good')}>${count > 0 ? plural(count, 'problem') : 'No problems'}</a>`}
    <nav aria-label="Views">${Object.entries(SECTIONS).map(([name, label]) => html`
      <a href=${href(name)} aria-current=${name === section ? 'page' : undefined}>${label}</a>`)}</nav>
    ${swarm.version && html`<p>As seen by <a href=${href('agents', swarm.version.agent)}>${swarm.version.name}</a>
      <span>${swarm.version.address}</span><span>Version ${swarm.version.version}</span></p>`}
  </aside>`;
}

function Page() {
  useTopic('status');
  const main = useRef();
  const [address, setAddress] = useState(current);
  const place = address.view + '/' + address.subject;
  useLayoutEffect(() => addEventListener('hashchange', () => setAddress(current())), []);
  // As after loading a document, the keyboard continues at the start of a new view.
  useLayoutEffect(() => () => {
    main.current.focus({preventScroll: true});
    scrollTo(0, 0);
  }, [place]);

  const {view = Unknown, ofSubject = view, section = address.view} = VIEWS.get(address.view) ?? {};
  const content = swarm.failure?.status === 401 ? html`<${Login}/>`
    : swarm.self === null ? html`<${Heading} title=${troubles.status.bad || 'Connecting to the agent'}/><${Problems}/>`
      : [swarm.failure && view !== Overview && html`<${Problems}/>`,
        html`<div key=${place} class=${swarm.failure ? 'view stale' : 'view'}><${address.subject ? ofSubject : view} ...${address}/></div>`];
  return html`
    <button class="skip" onClick=${() => main.current.focus()}>Skip to the content</button>
    <${Menu} section=${section}/>
    <main ref=${main} tabindex="-1">${content}</main>`;
}

let hiddenTimer;
function followVisibility() {
  clearTimeout(hiddenTimer);
  if (document.hidden) {
    hiddenTimer = setTimeout(() => swarm.setWatching(false), HIDDEN_MILLIS);
  } else {
    swarm.setWatching(true);
  }
}

document.addEventListener('visibilitychange', followVisibility);
swarm.on('watching', () => swarm.watching && document.hidden && followVisibility()); // opened in a background tab
render(html`<${Page}/>`, document.getElementById('page'));
swarm.connect();
