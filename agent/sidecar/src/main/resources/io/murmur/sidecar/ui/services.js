// The services of the swarm: their instances, and why any are unhealthy.
import {fetchJson} from './agent.js';
import {command, make, number, refill, table} from './elements.js';
import * as headline from './headline.js';
import * as swarm from './swarm.js';

export const id = 'services';
export const title = 'Services';

const READ_MILLIS = 500;
const SHOWN_MAX = 100;

function instanceRow(instance) {
  return make('tr', {class: instance.healthy ? 'alive' : 'dead'},
    make('th', {scope: 'row'}, instance.address + ':' + instance.port),
    make('td', {}, instance.healthy ? 'healthy' : 'unhealthy'),
    make('td', {}, instance.agentName || instance.agent), make('td', {}, instance.zone),
    make('td', {class: 'value'}, instance.reason ?? ''));
}

/** Renders a collapsible service. Its instances are fetched when it is expanded. */
function describe({name, healthy, instances}, open) {
  const rows = make('tbody');
  const read = async event => {
    if (event.target.open) {
      try {
        const found = await fetchJson('services/' + encodeURIComponent(name) + '?health=any');
        rows.replaceChildren(...found.instances.map(instanceRow));
      } catch (error) {
        rows.replaceChildren(make('tr', {}, make('td', {}, error.message)));
      }
    }
  };
  return make('details', {'data-name': name, class: healthy === 0 ? 'headless' : '', open, toggle: read},
    make('summary', {}, name + ': ' + number(healthy) + ' of ' + number(instances) + ' healthy'),
    table('instances of ' + name, ['address', 'health', 'agent', 'zone', 'reason'], rows),
    command('service', 'find', name, '--all'));
}

export function fill(container, shown) {
  const list = make('div');
  container.append(list, command('service', 'list'));
  let waiting = false;

  async function read() {
    waiting = false;
    try {
      const {services} = await fetchJson('services');
      const open = new Set([...list.querySelectorAll('details[open]')].map(one => one.dataset.name));
      const order = services.sort((one, other) => (one.healthy > 0) - (other.healthy > 0));
      refill(list, order.slice(0, SHOWN_MAX).map(service => describe(service, open.has(service.name))));
      headline.warn('services', services.filter(service => service.healthy === 0).slice(0, 3).map(({name}) => ({
        title: name + ' has no healthy instance', reason: '', remedy: 'See the reasons with:', commands: [['service', 'find', name, '--all']]})));
      shown(services.length > 0);
    } catch {
      shown(false);
    }
  }

  function soon() {
    if (!waiting) {
      waiting = true;
      setTimeout(read, READ_MILLIS);
    }
  }

  // A service is an entry of its agent, and disappears with that agent.
  swarm.on('entry', ({entry}) => /^murmur\/(service\/|absent)/.test(entry.name ?? '') && soon());
  swarm.on('members', soon);
  swarm.on('beat', soon); // in a tree, the page's watch does not see services
}
