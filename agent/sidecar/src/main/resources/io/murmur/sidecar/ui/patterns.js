// The swarm-wide patterns that the agent currently detects.
import {fetchJson} from './agent.js';
import {command, make} from './elements.js';
import * as swarm from './swarm.js';

export const id = 'patterns';
export const title = 'Swarm patterns';

export function fill(container, shown) {
  const list = make('ul', {class: 'questions'});
  container.append(list, command('patterns'));
  swarm.on('beat', async () => {
    try {
      const {patterns} = await fetchJson('patterns');
      list.replaceChildren(...patterns.map(({kind, text, since}) => make('li', {}, make('h3', {}, kind),
        make('p', {}, text), make('p', {class: 'faint'}, 'since ' + new Date(since).toLocaleTimeString()))));
      shown(patterns.length > 0);
    } catch {
      shown(false);
    }
  });
}
