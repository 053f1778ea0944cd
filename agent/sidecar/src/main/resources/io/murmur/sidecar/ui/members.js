// The members of a group as a ring, and the agents of the swarm as a searchable list.
import {href} from './address.js';
import {withQuery} from './agent.js';
import {Command, option} from './command.js';
import {number, plural, shortId} from './format.js';
import {AgentLink, Badge, Card, Heading, Loaded, mono, Pager, Search, Table, tagList} from './parts.js';
import {Ring} from './ring.js';
import * as swarm from './swarm.js';
import {html, useJson, useLayoutEffect, useListener, useRef, useState, useTopic} from './view.js';

const PAGE = 50;
const LIST_MILLIS = 500;
/** In a tree each search asks every group, so it waits for a pause in the typing. */
const TYPING_MILLIS = 300;
const STATUSES = ['dead', 'suspect', 'alive', 'left'];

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
      leader && html`<li class="leads">leader</li>`,
    ]}</ul>`;
}

export function byStatus(members) {
  return [...members].sort((one, other) => STATUSES.indexOf(one.status) - STATUSES.indexOf(other.status));
}

/** @param more further columns */
export function MemberTable({members, leader, more}) {
  return html`<${Table} rows=${members} rowKey=${member => member.id} empty="No agent matches." columns=${{
    Name: ({id, name, self}) => html`<${AgentLink} id=${id} name=${name}/> ${id === leader && html`<${Badge} text="leader"/>`} ${
      self && html`<${Badge} text="this agent"/>`}`,
    Status: ({status}) => html`<${Badge} text=${status}/>`,
    Zone: ({zone}) => zone,
    Address: ({address}) => mono(address),
    ...more,
  }}/>`;
}

const TAGS = {Tags: ({tags}) => tagList(tags)};

/** In a flat swarm the page has all members, and matches any part of any field. */
function FlatList({query}) {
  useTopic('members', LIST_MILLIS);
  const wanted = (query.q ?? '').trim().toLowerCase();
  const found = byStatus(swarm.sorted().filter(({name, zone, address, status, id, tags = {}}) => !wanted
    || [name, zone, address, status, id, ...Object.entries(tags).map(tag => tag.join('='))].some(text => text.toLowerCase().includes(wanted))));
  const start = Math.max(0, parseInt(query.after) || 0);
  return html`
    <${Search} label="Name, zone, tag, address or status" query=${query}/>
    <${MemberTable} members=${found.slice(start, start + PAGE)} more=${TAGS}/>
    <p class="faint">${plural(found.length, 'agent')}</p>
    <${Pager} query=${query} next=${start + PAGE < found.length ? String(start + PAGE) : ''}/>
    <${Command} words=${['members']}/>`;
}

/** Returns the parameter of /v1/members that a search stands for. */
function filterOf(text) {
  return text.includes('=') ? 'where' : /^[0-9a-f]{16}$/i.test(text) ? 'id' : ['live', 'dead'].includes(text) ? 'status' : 'name';
}

function TreeList({query}) {
  const typed = (query.q ?? '').trim();
  const [text, setText] = useState(typed);
  useLayoutEffect(() => {
    const timer = setTimeout(() => setText(typed), TYPING_MILLIS);
    return () => clearTimeout(timer);
  }, [typed]);
  const page = useJson(withQuery('members', {[filterOf(text)]: text, limit: PAGE, after: query.after}));
  return html`
    <${Search} label="Full name, id, tag=value or dead" query=${query}/>
    <${Loaded} from=${page}>${({members, total, next}) => html`
      <${MemberTable} members=${byStatus([...members].sort(swarm.byZoneAndName))}
        more=${{Group: ({group}) => group && html`<a href=${href('tree', group)}>${mono(shortId(group))}</a>`, ...TAGS}}/>
      <p class="faint">${total > members.length && number(members.length) + ' of '}${plural(total, 'agent')}</p>
      <${Pager} query=${query} next=${next}/>`}<//>
    <${Command} words=${['members']} options=${option('--' + filterOf(text), text)}/>`;
}

export function Members({query}) {
  return html`<${Heading} title="Agents"/><${Card} id="members"><${swarm.inTree ? TreeList : FlatList} query=${query}/><//>`;
}
