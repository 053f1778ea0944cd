// Application events. The panel appears after the first one, and watches only while it is expanded.
import {Watch} from './agent.js';
import {command, make, shorten, span, table} from './elements.js';
import * as swarm from './swarm.js';

export const id = 'events';
export const title = 'Events';

const ROWS = 20;

export function fill(container, shown) {
  const rows = make('tbody');
  const status = make('p', {class: 'faint', role: 'status'});
  const fold = make('details', {}, make('summary', {}, 'Watch the events for this agent'), status,
    table('events', ['event', 'payload', 'sent by', 'arrived after'], rows));
  container.append(fold, command('event', '--watch'));
  const watch = new Watch('events', (name, event) => {
    status.textContent = rows.rows.length === 0 ? 'Waiting for the next event' : '';
    if (name === 'event') {
      rows.prepend(make('tr', {}, make('th', {scope: 'row'}, event.name),
        make('td', {class: 'value'}, shorten(event.payload ?? 'base64:' + event.payloadBase64, 100)),
        make('td', {}, swarm.nameOf(event.owner)), make('td', {}, span(event.delayMillis))));
      status.textContent = '';
      rows.rows[ROWS]?.remove();
    }
  }, error => status.textContent = error.message);
  fold.addEventListener('toggle', () => fold.open ? watch.start() : watch.stop());
  swarm.on('watching', on => on && fold.open ? watch.start() : watch.stop());
  swarm.on('entry', ({entry}) => (entry.name ?? '').startsWith('murmur/event/') && shown(true));
}
