// The members of a group as a ring, and the agents of the swarm as a searchable list.
import {href} from './address.js';
import {fetchJson, withQuery} from './agent.js';
import {Command, option} from './command.js';
import {number, plural, shortId} from './format.js';
import {AgentLink, Badge, Card, Heading, HealthFilter, Loaded, mono, Pager, Search, Table, tagList} from './parts.js';
import {Ring} from './ring.js';
import * as swarm from './swarm.js';
import {census} from './troubles.js';
import {html, useJson, useLayoutEffect, useListener, useLoad, useRef, useState, useTopic} from './view.js';

const PAGE = 50;
const LIST_MILLIS = 500;
/** In a tree each search asks every group, so it waits for a pause in the typing. */
const TYPING_MILLIS = 300;
const STATUSES = ['dead', 'suspect', 'alive', 'left'];
/** The statuses by which the API filters. */
const LISTED = ['live', 'dead'];
/** The page loads all agents of a tree up to this size. */
const SMALL_TREE_MAX = 100;

/** @param members in ring order */
export function MemberRing({members, leader}) {
  const dots = useRef();
  const lines = useRef();
  const ring = useRef();
  const [pointed, setPointed] = useState(null);
  const present = members.filter(member => member.status !== 'left');
  useLayoutEffect(() => {
    ring.current = new Ring(dots.current, lines.current);
    return () => ring.current.close();
  }, []);
  useLayoutEffect(() => ring.current.show(present, leader), [members, leader]);
  useListener('entry', ({entry}) => entry.owner === swarm.self.id || ring.current.fly(entry.owner, swarm.self.id));

  function point(member) {
    ring.current.mark(member?.id ?? null);
    setPointed(member);
  }

  function open(member) {
    if (member) {
      location.assign(href('agents', member.id));
    }
  }

  const at = event => ring.current.at(event.offsetX, event.offsetY);
  const counts = STATUSES.map(status => [status, members.filter(member => member.status === status).length]);
  return html`
    <div class=${pointed ? 'ring pointing' : 'ring'}>
      <canvas ref=${dots} role="img" aria-label=${plural(present.length, 'member') + ' in a ring, ordered by zone'}/>
      <canvas ref=${lines} aria-hidden="true" onPointerMove=${event => point(at(event))} onPointerLeave=${() => point(null)}
        onClick=${event => open(at(event))}/>
    </div>
    <ul class="legend">${pointed ? html`<li>${[pointed.name, pointed.status, pointed.zone, pointed.address].filter(Boolean).join(' · ')}</li>` : [
      counts.map(([status, count]) => count > 0 && html`<li class=${status}><b>${number(count)}</b> ${status}</li>`),
      leader && html`<li class="leads">${swarm.members.get(leader)?.name} leads ${members.length > swarm.members.size && 'this agent’s group'}</li>`,
    ]}</ul>`;
}

export function byStatus(members) {
  return [...members].sort((one, other) => STATUSES.indexOf(one.status) - STATUSES.indexOf(other.status));
}

/** @param more further columns */
export function MemberTable({members, leader, more}) {
  return html`<${Table} rows=${members} rowKey=${member => member.id} empty="No agent matches." columns=${{
    Name: ({id, name, self, ephemeral}) => html`<${AgentLink} id=${id} name=${name}/> ${id === leader && html`<${Badge} text="leader"/>`} ${
      self && html`<${Badge} text="this agent"/>`} ${ephemeral && html`<${Badge} text="ephemeral"/>`}`,
    Status: ({status}) => html`<${Badge} text=${status}/>`,
    Zone: ({zone}) => zone,
    Address: ({address, relay}) => relay ? html`<${Badge} text="relayed"/> ${mono(relay)}` : mono(address),
    ...more,
  }}/>`;
}

const MORE = {Group: ({group}) => group && html`<a href=${href('tree', group)}>${mono(shortId(group))}</a>`, Tags: ({tags}) => tagList(tags)};

/** Returns all members in ring order, in the form of useLoad, or null if the swarm is a tree that is too large for that. */
export function useEveryone() {
  useTopic('members', LIST_MILLIS);
  useTopic('state');
  const {live, dead} = census();
  const small = swarm.overview !== null && live + dead <= SMALL_TREE_MAX;
  const tree = useLoad(small ? 'all' : null, async signal => {
    const page = await fetchJson('members?limit=' + 2 * SMALL_TREE_MAX, {signal}); // the count may be a minute old
    return {...page, members: page.members.sort(swarm.byZoneAndName)};
  });
  useListener('members', () => small && tree.reload());
  return small ? tree : swarm.inTree ? null : {data: {members: swarm.sorted()}};
}

function has(health, {status}) {
  return !health || health === status || (health === 'live' && ['alive', 'suspect'].includes(status));
}

/** Matches any part of any field, and an item of a list as tag=item. */
function matches(text, {name, zone, address, status, id, tags = {}}) {
  const pairs = Object.entries(tags).flatMap(([tag, value]) => [value, ...value.split(',')].map(item => tag + '=' + item));
  return [name, zone, address, status, id, ...pairs].some(field => field.toLowerCase().includes(text));
}

function WholeList({members, query}) {
  const wanted = (query.q ?? '').trim().toLowerCase();
  const matching = members.filter(member => !wanted || matches(wanted, member));
  const having = health => matching.filter(member => has(health, member));
  const found = byStatus(having(query.health));
  const start = Math.max(0, parseInt(query.after) || 0);
  return html`
    <${HealthFilter} choices=${['live', 'suspect', 'dead']} query=${query} count=${health => having(health).length}/>
    <${MemberTable} members=${found.slice(start, start + PAGE)} leader=${swarm.leader} more=${MORE}/>
    <${Pager} query=${query} next=${start + PAGE < found.length ? String(start + PAGE) : ''}/>
    <${Command} words=${['members']} options=${option('--status', LISTED.includes(query.health) && query.health)}/>`;
}

/** Returns the parameter of /v1/members that a search stands for. */
function filterOf(text) {
  return text.includes('=') ? 'where' : /^[0-9a-f]{16}$/i.test(text) ? 'id' : LISTED.includes(text) ? 'status' : 'name';
}

function TreeList({query}) {
  const typed = (query.q ?? '').trim();
  const [text, setText] = useState(typed);
  useLayoutEffect(() => {
    const timer = setTimeout(() => setText(typed), TYPING_MILLIS);
    return () => clearTimeout(timer);
  }, [typed]);
  const filters = {status: query.health, ...(text && {[filterOf(text)]: text})};
  const page = useJson(withQuery('members', {...filters, limit: PAGE, after: query.after}));
  return html`
    <${HealthFilter} choices=${LISTED} query=${query}/>
    <${Loaded} from=${page}>${({members, total, next}) => html`
      <${MemberTable} members=${byStatus([...members].sort(swarm.byZoneAndName))} more=${MORE}/>
      <p class="faint">${total > members.length && number(members.length) + ' of '}${plural(total, 'agent')}</p>
      <${Pager} query=${query} next=${next}/>`}<//>
    <${Command} words=${['members']} options=${Object.entries(filters).flatMap(([name, value]) => option('--' + name, value))}/>`;
}

export function Members({query}) {
  const everyone = useEveryone();
  return html`<${Heading} title="Agents"/><${Card} id="members">
    <${Search} label=${everyone ? 'Name, zone, tag, address or status' : 'Full name, id or tag=value'} query=${query}/>
    ${everyone ? html`<${Loaded} from=${everyone}>${({members}) => html`<${WholeList} members=${members} query=${query}/>`}<//>`
      : html`<${TreeList} query=${query}/>`}
  <//>`;
}
