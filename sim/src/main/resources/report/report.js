'use strict';
(() => {
  const data = JSON.parse(document.getElementById('data').textContent);
  const report = document.getElementById('report');
  const runs = data.runs;
  const chosen = runs[data.chosen];
  const details = data.details;
  const spread = data.spread;
  const charts = [];

  // Strings from scenarios and files are inserted as text nodes, never as markup.
  function make(tag, attributes, ...children) {
    const element = document.createElement(tag);
    Object.entries(attributes || {}).forEach(([name, value]) => element.setAttribute(name, value));
    element.append(...children.flat().filter(child => child !== null && child !== undefined));
    return element;
  }

  function draw(tag, attributes, ...children) {
    const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
    Object.entries(attributes).forEach(([name, value]) => element.setAttribute(name, value));
    element.append(...children);
    return element;
  }

  function number(value, digits = 0) {
    return value.toLocaleString('en-US', {maximumFractionDigits: digits});
  }

  function fine(value) {
    return number(value, Math.abs(value) >= 100 ? 0 : Math.abs(value) >= 10 ? 1 : 2);
  }

  function time(millis) {
    return millis >= 10000 ? fine(millis / 1000) + ' s' : fine(millis) + ' ms';
  }

  function bytes(value) {
    const unit = value >= 1e9 ? ['GB', 1e9] : value >= 1e6 ? ['MB', 1e6] : value >= 1e4 ? ['kB', 1e3] : ['B', 1];
    return fine(value / unit[1]) + ' ' + unit[0];
  }

  /** Formats a duration; in rounds for lockstep timing. */
  function duration(millis) {
    return spread.unit === 'ms' ? time(millis) : rounds(Math.round(millis / details.roundMillis));
  }

  function rounds(value) {
    return number(value) + (value === 1 ? ' round' : ' rounds');
  }

  function span(value) {
    if (value === null) {
      return 'never';
    }
    return spread.unit === 'ms' ? time(value) : rounds(value);
  }

  function percent(share) {
    return fine(100 * share) + ' %';
  }

  function plural(count, word) {
    return number(count) + ' ' + word + (count === 1 ? '' : 's');
  }

  function section(title, ...children) {
    report.append(make('section', {}, make('h2', {}, title), ...children));
  }

  /** Builds a table. A leading dot in a title marks a left-aligned text column. */
  function table(columns, rows) {
    const isWord = column => column.startsWith('.');
    const cell = (tag, column, content) =>
      make(tag, isWord(column) ? {class: 'word'} : {}, content);
    return make('div', {class: 'scroll', tabindex: 0, role: 'region', 'aria-label': 'table'},
      make('table', {class: 'data'},
        make('thead', {}, make('tr', {}, columns.map(column => cell('th', column, column.replace(/^\./, ''))))),
        make('tbody', {}, rows.map(row =>
          make('tr', {}, row.map((content, i) => cell('td', columns[i], String(content))))))));
  }

  /** Tick increments for an axis of whole numbers. */
  const whole = [1, 10, 100, 1000, 10000, 100000].flatMap(unit => [unit, 2 * unit, 5 * unit]);

  const colour = name => () => getComputedStyle(document.documentElement).getPropertyValue(name).trim();

  const applied = chosen.faults.filter(fault => fault.agents > 0);

  /** Shades the rounds of each fault. A fault without duration is a line. */
  function markFaults({ctx, bbox, valToPos}) {
    const x = round => Math.min(bbox.left + bbox.width, Math.max(bbox.left, valToPos(round, 'x', true)));
    const spans = new Path2D();
    const starts = new Path2D();
    applied.forEach(fault => {
      spans.rect(x(fault.from), bbox.top, x(fault.to) - x(fault.from), bbox.height);
      starts.rect(x(fault.from), bbox.top, devicePixelRatio, bbox.height);
    });
    ctx.save();
    ctx.fillStyle = colour('--bad')();
    ctx.globalAlpha = 0.1;
    ctx.fill(spans);
    ctx.globalAlpha = 0.5;
    ctx.fill(starts);
    ctx.restore();
  }

  /** Builds a time chart. The arrow keys move its cursor, and the legend shows the values under it. */
  function chart(caption, times, unit, lines, format, top, scale) {
    const host = make('div', {class: 'chart', tabindex: 0, role: 'img', 'aria-label': caption});
    const axis = {stroke: colour('--faint'), grid: {stroke: colour('--line'), width: 1}, ticks: {stroke: colour('--line')}};
    const single = times.length < 60;
    const marked = times === roundTimes && applied.length > 0;
    const options = {
      hooks: {drawAxes: marked ? [markFaults] : []},
      width: 600,
      height: 280,
      scales: {x: {time: false}, y: scale || {range: (u, least, most) => [0, top || (most > 0 ? most * 1.05 : 1)]}},
      cursor: {drag: {x: false, y: false}},
      axes: [
        {...axis, label: unit, labelSize: 22, incrs: unit === 'ms' ? undefined : whole, values: (u, ticks) => ticks.map(tick => fine(tick))},
        {...axis, size: 70, incrs: format === number ? whole : undefined, values: (u, ticks) => ticks.map(tick => tick === null ? '' : format(tick))},
      ],
      series: [
        {label: unit, value: (u, value) => value === null || value === undefined ? '' : fine(value)},
        ...lines.map((line, i) => ({
          label: line.name,
          stroke: colour(line.dashed ? '--faint' : '--c' + (i % 6 + 1)),
          width: 2,
          dash: line.dashed ? [6, 5] : undefined,
          points: {show: single && !line.dashed, size: 5},
          value: (u, value) => value === null || value === undefined ? '' : format(value),
        })),
      ],
    };
    const plot = new uPlot(options, [times, ...lines.map(line => line.values)], host);
    host.addEventListener('keydown', event => {
      const step = {ArrowLeft: -1, ArrowRight: 1}[event.key];
      if (step) {
        const at = Math.min(times.length - 1, Math.max(0, (plot.cursor.idx ?? 0) + step));
        plot.setCursor({left: plot.valToPos(times[at], 'x'), top: 1});
        event.preventDefault();
      }
    });
    charts.push({plot, host});
    return make('figure', {}, make('figcaption', {}, caption + (marked ? '; faults are shaded' : '')), host);
  }

  function fit() {
    charts.forEach(({plot, host}) => {
      if (host.clientWidth > 0) {
        plot.setSize({width: host.clientWidth, height: 280});
      }
    });
  }

  // --- sections -----------------------------------------------------------------------------------------------------

  function verdict() {
    const failed = runs.filter(run => run.violations.length > 0);
    const missing = data.asked - runs.length;
    const every = runs.length === 1 ? '' : ' in all ' + number(runs.length) + ' runs';
    const found = failed.length === 0
      ? [make('b', {}, 'Every invariant and expectation held' + every + '.')]
      : [
        make('b', {}, runs.length === 1
          ? plural(failed[0].violations.length, 'violation') + ':'
          : number(failed.length) + ' of ' + number(runs.length) + ' runs failed. Seed ' + chosen.seed + ':'),
        make('ul', {}, chosen.violations.map(violation => make('li', {}, violation))),
      ];
    const seed = runs.length === 1 ? '' : 'Seed ' + chosen.seed + ': ';
    found.push(make('p', {}, seed + data.coverage));
    if (chosen.unrecovered !== null) {
      found.push(make('p', {}, seed + 'The swarm had not recovered by roundsMax; ' + chosen.unrecovered + '.'));
    }
    if (chosen.cutOff) {
      found.push(make('p', {}, seed + 'Agents were cut off from the leader of the swarm for '
        + percent(chosen.cutOff.share) + ' of their time.'
        + (chosen.cutOff.overstated && chosen.cutOff.share > 0 ? ' Lockstep timing overstates this under loss.' : '')));
    }
    if (missing > 0) {
      found.push(make('p', {}, 'Interrupted: ' + plural(missing, 'run') + ' of ' + number(data.asked) + ' did not finish.'));
    }
    return make('div', {class: failed.length === 0 ? 'verdict' : 'verdict bad', role: 'status'}, found);
  }

  function figure(value, what) {
    return make('div', {}, make('b', {}, value), what);
  }

  function mean(field) {
    return runs.reduce((sum, run) => sum + run[field], 0) / runs.length;
  }

  function heading() {
    const all = spread.reached[spread.reached.length - 1];
    const agents = chosen.places > chosen.agents
      ? number(chosen.agents) + ' to ' + number(chosen.places) : number(chosen.agents);
    const kind = data.settings.topology === 'flat' ? 'in a flat swarm' : 'in a tree of groups';
    const unnamed = chosen.program ? chosen.program.class : 'one update';
    const title = agents + ' agents ' + kind + ': ' + (data.scenarioText === null ? unnamed : chosen.scenario);
    const counted = 'from the first write until ' + fine(mean('swarmSeconds')) + ' s';
    document.title = title;
    report.append(
      make('h1', {}, title),
      make('p', {class: 'faint'}, [
        'Murmur ' + data.version,
        data.settings.timing === 'lockstep' ? 'synchronous rounds' : 'network timing',
        chosen.fanout === 0 ? 'adaptive fanout' : 'fanout ' + chosen.fanout,
        percent(chosen.loss) + ' loss',
        runs.length === 1 ? 'seed ' + chosen.seed : 'seeds ' + runs[0].seed + ' to ' + runs[runs.length - 1].seed,
      ].join(' · ')),
      verdict(),
      make('div', {class: 'figures'},
        spread.updates === 0 ? null : figure(span(all.median), spread.updates === 1
          ? 'to reach all agents' : 'to reach all agents, median'),
        spread.updates < 2 ? null : figure(span(all.most), 'for the slowest update that reached all agents'),
        figure(fine(mean('datagramsPerAgent')), 'datagrams sent per agent ' + counted),
        figure(bytes(mean('bytesPerAgent')), 'sent per agent ' + counted),
        figure(fine(mean('totalSwarmSeconds')) + ' s', 'simulated time')));
  }

  function spreading() {
    if (spread.updates === 0) {
      return;
    }
    const lines = spread.lines.map(line => ({name: line.name, values: line.shares}));
    if (spread.theory) {
      lines.push({name: spread.theory.name, values: spread.theory.shares, dashed: true});
    }
    const of = spread.updates === 1 ? 'the update' : number(spread.updates) + ' updates';
    section('Spread',
      chart('Fraction of live agents that have ' + of + ', by time since the write', spread.times,
        spread.unit, lines, percent, 1),
      spread.updates === 1
        ? table(['fraction of agents', 'reached after'], spread.reached.map(row => [percent(row.share), span(row.most)]))
        : table(['fraction of agents', 'updates that reached it', 'fastest', 'median', 'slowest'],
          spread.reached.map(row => [percent(row.share), number(row.updates) + ' of ' + number(spread.updates),
            span(row.least), span(row.median), span(row.most)])),
      spread.theory ? make('p', {class: 'faint'}, 'Theory: the expected spread of push-pull gossip without loss.') : null);
  }

  function everyRun() {
    if (runs.length < 2) {
      return;
    }
    const after = value => value < 0 ? 'never' : number(value);
    section('Runs',
      table(['seed', 'rounds to 50 %', 'rounds to all', 'datagrams per agent', 'bytes per agent', '.result', '.run hash'],
        runs.map(run => [run.seed, after(run.rounds.p50), after(run.rounds.p100), fine(run.datagramsPerAgent),
          bytes(run.bytesPerAgent), run.violations.length === 0 ? 'passed' : plural(run.violations.length, 'violation'),
          run.runHash])));
  }

  const roundTimes = details.datagrams.map((_, i) => (i + 1) * details.roundsPerFigure);
  const each = details.roundsPerFigure === 1 ? 'round' : number(details.roundsPerFigure) + ' rounds';
  const which = runs.length === 1 ? '' : ' in the run with seed ' + chosen.seed;

  function sum(values) {
    return values.reduce((all, value) => all + value, 0);
  }

  function traffic() {
    const perAgent = values => values.map((value, i) => value / Math.max(1, details.live[i]));
    const row = (name, values, format) => [name, format(sum(values)), format(sum(values) / chosen.places),
      format(Math.max(...perAgent(values)))];
    const lines = [{name: 'sent', values: perAgent(details.datagrams)}];
    if (sum(details.lost) > 0) {
      lines.push({name: 'lost', values: perAgent(details.lost)});
    }
    section('Datagrams' + which,
      chart('Mean datagrams sent per agent per ' + each, roundTimes, 'round',
        lines, fine),
      table(['.', 'all agents', 'per agent', 'per agent in the busiest ' + each], [
        row('datagrams sent', details.datagrams, fine),
        row('datagrams lost', details.lost, fine),
        row('bytes sent', details.bytes, bytes),
      ]));
  }

  function faults() {
    if (chosen.faults.length === 0) {
      return;
    }
    const unseen = chosen.unrecovered === null ? 'not measured' : 'not by roundsMax';
    section('Faults' + which,
      table(['.fault', 'first round', 'last round', 'recovered after'],
        applied.map(fault => [fault.what, number(fault.from), number(fault.to - 1),
          fault.recoveredRounds === null ? unseen : rounds(fault.recoveredRounds)])),
      make('p', {}, 'Lost writes (on no live agent at the end): ' + number(chosen.writesLost) + '.'));
  }

  const OPERATIONS_MAX = 200;

  function operations() {
    const all = chosen.operations || [];
    if (all.length === 0) {
      return;
    }
    const shown = all.filter((operation, i) => i < OPERATIONS_MAX || operation.verdict === 'wrong');
    section('Operations' + which,
      shown.length === all.length ? null
        : make('p', {}, plural(all.length, 'operation') + '. The first ' + OPERATIONS_MAX + ', and all with a wrong answer:'),
      table(['round', '.operation', 'agent', 'time', 'datagrams', '.verdict', '.answer'],
        shown.map(operation => [number(operation.round), (operation.kind + ' ' + operation.what).trim(),
          operation.agent < 0 ? 'none' : number(operation.agent), time(operation.millis),
          (operation.datagramsShared ? '~' : '') + number(operation.datagrams), operation.verdict, operation.answer])));
  }

  function deaths() {
    if (details.crashes.length === 0 && details.wronglyBelievedDead === 0) {
      return;
    }
    const after = millis => millis < 0 ? 'not detected' : time(millis);
    section('Failure detection' + which,
      chart('Live agents', roundTimes, 'round', [{name: 'live agents', values: details.live}], number),
      chart('Times that one agent declared another dead, per ' + each, roundTimes, 'round',
        [{name: 'declared dead', values: details.deathsBelieved}], number),
      table(['at', 'crashed agents', 'detected', 'first detection after', 'last detection after'],
        details.crashes.map(wave => [time(wave.atMillis), number(wave.agents), number(wave.known),
          after(wave.firstMillis), after(wave.lastMillis)])),
      make('p', {}, details.wronglyBelievedDead === 0
        ? 'No agent that had never crashed was declared dead.'
        : 'Agents that had never crashed were declared dead ' + number(details.wronglyBelievedDead) + ' times.'));
  }

  function elections() {
    if (details.electionCount === 0) {
      return;
    }
    section('Elections' + which,
      chart('Elections won per ' + each, roundTimes, 'round', [{name: 'elections', values: details.elections}], number),
      make('p', {}, plural(details.electionCount, 'election')
        + (details.electionCount > details.won.length ? '. The first ' + number(details.won.length) + ':' : ':')),
      table(['at', 'level', '.group', 'leader', 'term', 'election time'],
        details.won.map(won => [time(won.atMillis), won.level, won.group, 'agent ' + number(won.agent), won.term,
          time(won.candidacyMillis)])));
  }

  // --- the tree -----------------------------------------------------------------------------------------------------

  /** Positions each group below its parent, with a width proportional to its size. */
  function layout(groups) {
    const children = new Map();
    groups.forEach(group => children.set(group.parent, [...(children.get(group.parent) || []), group]));
    const known = new Set(groups.map(group => group.id));
    const placed = [];
    const place = (group, left) => {
      placed.push({group, left});
      let at = left;
      (children.get(group.id) || []).forEach(child => {
        place(child, at);
        at += child.agents;
      });
    };
    let at = 0;
    groups.filter(group => !known.has(group.parent)).forEach(group => {
      place(group, at);
      at += group.agents;
    });
    return {placed, width: at};
  }

  function tree() {
    if (details.groups.length === 0) {
      return;
    }
    const {placed, width} = layout(details.groups);
    const levels = [...new Set(details.groups.map(group => group.level))].sort((a, b) => b - a);
    const rows = levels.map(level => {
      const here = placed.filter(({group}) => group.level === level);
      const row = draw('svg', {class: 'row', viewBox: '0 0 ' + width + ' 10', preserveAspectRatio: 'none', role: 'img',
        'aria-label': plural(here.length, 'group') + ' of level ' + level});
      here.forEach(({group, left}, i) => row.append(
        draw('rect', {x: left, y: 0, width: group.agents, height: 10, class: i % 2 ? 'odd' : 'even'},
          draw('title', {}, group.id + ': ' + plural(group.agents, 'agent') + ', led by agent ' + number(group.leader)))));
      return [make('div', {class: 'faint'}, 'level ' + level + ': ' + plural(here.length, 'group')), row];
    });
    const sizes = level => details.groups.filter(group => group.level === level).map(group => group.agents).sort((a, b) => a - b);
    section('Final tree' + which,
      make('figure', {}, make('figcaption', {}, 'Each box is a group, drawn below its parent; its width is its number of agents'),
        rows.flat()),
      table(['level', 'groups', 'smallest (agents)', 'median', 'largest'], levels.map(level => {
        const all = sizes(level);
        return [level, number(all.length), number(all[0]), number(all[all.length >> 1]), number(all[all.length - 1])];
      })));
  }

  // --- slowest paths ------------------------------------------------------------------------------------------------

  function paths() {
    const shown = details.paths.filter(path => path.hops.length > 0 || path.missing > 0);
    if (shown.length === 0) {
      return;
    }
    section('Slowest paths' + which, shown.map(path => {
      const end = path.hops.length === 0 ? 0 : path.hops[path.hops.length - 1].atMillis;
      const title = 'Update ' + number(path.update) + ', written at ' + time(path.writtenMillis) + ': '
        + plural(path.hops.length, 'hop') + ' to the last agent, ' + duration(end);
      const bar = draw('svg', {class: 'row', viewBox: '0 0 ' + Math.max(1, end) + ' 10', preserveAspectRatio: 'none', role: 'img',
        'aria-label': 'duration of each hop'});
      const longest = Math.max(...path.hops.map(hop => hop.waitedMillis));
      path.hops.forEach((hop, i) => bar.append(
        draw('rect', {x: hop.atMillis - hop.waitedMillis, y: 0, width: hop.waitedMillis, height: 10,
          class: hop.waitedMillis === longest ? 'wait' : i % 2 ? 'odd' : 'even'},
          draw('title', {}, 'agent ' + number(hop.from) + ' to agent ' + number(hop.to) + ': ' + duration(hop.waitedMillis)))));
      return [
        make('h3', {}, title),
        path.missing > 0 ? make('p', {}, plural(path.missing, 'live agent') + ' never received it.') : null,
        path.hops.length === 0 ? null : make('figure', {},
          make('figcaption', {}, 'Each box is a hop; its width is its duration, and the longest is highlighted'), bar),
        path.hops.length === 0 ? null : table(['hop', 'from agent', 'to agent', 'received after', 'duration', '.cause of delay'],
          path.hops.map((hop, i) => [i + 1, number(hop.from), number(hop.to), duration(hop.atMillis), duration(hop.waitedMillis), hop.why])),
      ];
    }).flat());
  }

  // --- replay -------------------------------------------------------------------------------------------------------

  /** Plots a figure over time: a counter's total, or a distribution's extremes and mean. */
  function series([name, points], format) {
    const times = points.map(point => point.round);
    if (points[0].count === 0) {
      let total = 0;
      return chart(name + ', total', times, 'round', [{name: 'total', values: points.map(point => total += point.sum)}], format, 0, {});
    }
    const means = points.map(point => point.sum / point.count);
    const logarithmic = points.every(point => point.min >= 0) && Math.min(...means) > 0 && Math.max(...means) > 1000 * Math.min(...means);
    const lines = [{name: 'max', values: points.map(point => point.max)}, {name: 'mean', values: means}];
    // a minimum near zero would stretch a logarithmic axis
    return logarithmic
      ? chart(name + ', on a logarithmic scale', times, 'round', lines, format, 0, {distr: 3})
      : chart(name, times, 'round', [...lines, {name: 'min', values: points.map(point => point.min)}], format, 0, {});
  }

  function program() {
    const own = chosen.program;
    if (!own) {
      return;
    }
    const figure = value => value === undefined ? ''
      : value !== 0 && Math.abs(value) < 1e-4 ? Number(value.toPrecision(4)).toExponential()
      : Math.abs(value) >= 1000 ? number(value) : value.toLocaleString('en-US', {maximumSignificantDigits: 4});
    const ending = {idle: ', until it was idle', limit: ' and was still active', failed: ', until it failed'}[own.end];
    const rows = Object.entries(own.figures)
      .map(([name, of]) => [name, ...[of.sum, of.count, of.mean, of.min, of.p50, of.p99, of.max].map(figure)]);
    section('Program',
      make('p', {}, own.class + ' ran for ' + fine(own.seconds) + ' s' + (ending || '')
        + (runs.length > 1 ? ', with seed ' + chosen.seed : '') + '.'
        + (own.truncated ? ' It has more figures than are kept.' : '')
        + (own.overflows ? ' ' + number(own.overflows) + ' events and results were dropped from full queues.' : '')),
      rows.length === 0 ? make('p', {class: 'faint'}, 'It recorded no figures.')
        : table(['.figure', 'sum', 'samples', 'mean', 'min', 'median', '99 %', 'max'], rows),
      Object.entries(data.series).filter(([, points]) => points.length > 1).map(each => series(each, figure)));
  }

  function flat(prefix, value) {
    return value !== null && typeof value === 'object' && Object.keys(value).length > 0
      ? Object.entries(value).flatMap(([key, inner]) => flat(prefix ? prefix + '.' + key : key, inner))
      : [[prefix, typeof value === 'object' ? 'none' : String(value)]];
  }

  function settings() {
    section('Replay',
      make('pre', {}, data.command),
      make('p', {}, 'This command gives the run hash ' + chosen.runHash + ', on any number of threads.'),
      data.scenarioText === null ? null
        : make('details', {open: ''}, make('summary', {}, 'Scenario ' + chosen.scenario), make('pre', {}, data.scenarioText)),
      make('details', {}, make('summary', {}, 'Effective settings'), table(['.setting', '.value'], flat('', data.settings))),
      make('p', {class: 'faint'}, 'Written by Murmur ' + data.version + '. Charts by uPlot, © Leon Sorokin, MIT License.'));
  }

  heading();
  program();
  spreading();
  everyRun();
  traffic();
  faults();
  operations();
  deaths();
  elections();
  tree();
  paths();
  settings();
  fit();
  new ResizeObserver(fit).observe(report);

  const redraw = () => charts.forEach(({plot}) => plot.redraw(false, true));
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', redraw);
  const print = on => () => {
    document.documentElement.classList.toggle('printed', on);
    document.querySelectorAll('details').forEach(each => each.open = each.open || on);
    redraw();
  };
  addEventListener('beforeprint', print(true));
  addEventListener('afterprint', print(false));
})();
