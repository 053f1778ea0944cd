// The application events that reach this agent while the view is open.
import {Command} from './command.js';
import {shorten, span, textOf, time} from './format.js';
import {AgentLink, Card, Heading, Loaded, Table} from './parts.js';
import {html, useState, useWatch} from './view.js';

const ROWS = 100;

export function Events() {
  const [events, setEvents] = useState(undefined);
  const [error, setError] = useState(null);
  useWatch('events', (name, event) => {
    setError(null);
    setEvents((before = []) => name === 'event' ? [event, ...before.slice(0, ROWS - 1)] : before);
  }, {onError: setError, resumes: true});
  return html`<${Heading} title="Events"/><${Card} id="events">
    <${Loaded} from=${{data: events, error}}>${rows => html`
      <${Table} rows=${rows} rowKey=${({owner, version}) => owner + version} empty="Waiting for the next event for this agent." columns=${{
        Event: ({name}) => name,
        Payload: event => shorten(textOf(event, 'payload'), 200),
        'Sent by': ({owner}) => html`<${AgentLink} id=${owner}/>`,
        Sent: ({sentMillis}) => time(sentMillis),
        'Arrived after': ({delayMillis}) => span(delayMillis),
      }}/>`}<//>
    <${Command} words=${['event', '--watch']}/>
  <//>`;
}
