// The services of the swarm, and the instances of one with the reasons why any are unhealthy.
import {href} from './address.js';
import {withQuery} from './agent.js';
import {Command} from './command.js';
import {number, plural} from './format.js';
import {AgentLink, Badge, Card, Heading, HealthFilter, Loaded, mono, Pager, Search, Table, tagList} from './parts.js';
import * as troubles from './troubles.js';
import {html, useJson, useTopic, useWatch} from './view.js';

const PAGE = 100;
/** The API cannot select unhealthy instances, so the page picks them from a longer list. */
const SEARCHED_PAGE = 1_000;

function health({healthy, instances}) {
  return healthy === instances ? 'healthy' : healthy > 0 ? 'degraded' : 'unhealthy';
}

export function ServiceTable({services, empty}) {
  return html`<${Table} rows=${services} rowKey=${service => service.name} empty=${empty} columns=${{
    Service: ({name}) => html`<a href=${href('services', name)}>${name}</a>`,
    Health: service => html`<${Badge} text=${health(service)}/>`,
    Instances: ({healthy, instances}) => number(healthy) + ' of ' + number(instances) + ' healthy',
  }}/>`;
}

export function Services({query}) {
  useTopic('services');
  const wanted = (query.q ?? '').trim().toLowerCase();
  return html`<${Heading} title="Services"/><${Card} id="services">
    <${Search} label="Find by name" query=${query}/>
    <${Loaded} from=${troubles.services}>${({services, next}) => {
      const having = filter => services.filter(service => service.name.includes(wanted) && (!filter || health(service) === filter));
      const found = having(query.health).sort((one, other) => one.healthy / one.instances - other.healthy / other.instances);
      return html`
        <${HealthFilter} choices=${['healthy', 'degraded', 'unhealthy']} query=${query} count=${filter => having(filter).length}/>
        <${ServiceTable} services=${found.slice(0, PAGE)} empty=${services.length > 0 ? 'No service matches.' : 'No service is registered.'}/>
        ${found.length > PAGE && html`<p class="faint">${number(found.length - PAGE)} more: type to filter.</p>`}
        ${next && html`<p class="notice">The swarm has more services than the ${number(services.length)} that the page has loaded.</p>`}`;
    }}<//>
    <${Command} words=${['service', 'list']}/>
  <//>`;
}

export function Service({subject: name, query}) {
  useTopic('services');
  const path = 'services/' + encodeURIComponent(name);
  const [good, bad] = [query.health === 'healthy', query.health === 'unhealthy'];
  const page = useJson(withQuery(path, {health: good ? 'good' : 'any', limit: bad ? SEARCHED_PAGE : PAGE, after: query.after}));
  useWatch(path + '/watch?health=any', page.reload);
  const totals = troubles.services.data?.services.find(service => service.name === name);
  return html`
    <${Heading} title=${name} trail=${[['Services', href('services')]]}>${totals && html`<${Badge} text=${health(totals)}/>`}<//>
    <${Card} id="instances" title="Instances"
        aside=${totals && html`<span class="faint">${number(totals.healthy)} of ${plural(totals.instances, 'instance')} healthy</span>`}>
      <${HealthFilter} choices=${['healthy', 'unhealthy']} query=${query}/>
      <${Loaded} from=${page}>${({instances, next}) => html`
        <${Table} rows=${instances.filter(one => !(bad && one.healthy)).sort((one, other) => one.healthy - other.healthy)} rowKey=${({agent, id}) => agent + id}
            empty=${good || bad ? `No instance${next || query.after ? ' on this page' : ''} is ${query.health}.` : 'No live agent has an instance of this service.'}
            columns=${{
          Instance: ({id, address, port}) => [port === 0 ? 'worker' : mono((address.includes(':') ? `[${address}]` : address) + ':' + port),
            id !== name && html` <span class="faint">${id}</span>`],
          Health: ({healthy, reason}) => html`<${Badge} text=${healthy ? 'healthy' : 'unhealthy'}/> ${reason}`,
          Agent: ({agent, agentName}) => html`<${AgentLink} id=${agent} name=${agentName}/>`,
          Zone: ({zone}) => zone,
          Check: ({check}) => check,
          Tags: ({tags}) => tagList(tags),
        }}/>
        <${Pager} query=${query} next=${next}/>`}<//>
      <${Command} words=${['service', 'find']} operands=${[name]} options=${good ? [] : ['--all']}/>
    <//>`;
}
