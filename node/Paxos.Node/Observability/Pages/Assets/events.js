// "What happened": the newest first, but an outage is one story that is read from its cause to its end.

const eventsShown = 12;

/** @type {Record<string, string>} */
const partNames = { CAUSE: 'Cause', EFFECT: 'Effect', MEANWHILE: 'Then', END: 'End' };

/** @type {(event: ClusterEvent) => HTMLElement} */
function eventRow({ time, text, warning, nodes, part }) {
  // A node that is cut off sees all others as down.
  const witness = nodes.length === 1 && !text.includes(nodes[0]) && build('span', 'soft', ` seen by ${nodes[0]}`);
  const mark = part ? build('b', '', partNames[part]) : warning ? sign('warn') : create('span');
  const row = link(addressWith({ tab: 'log', at: time, node: '', level: '', text: '' }), 'event', clock(Number(time)), mark, build('span', '', text, witness));
  return Object.assign(row, { title: `Reported by ${nodes.join(', ')}` });
}

/** @type {(newestFirst: ClusterEvent[]) => HTMLElement} */
function outageStory(newestFirst) {
  const isOver = newestFirst.some(({ part }) => part === 'END');
  const title = build('p', 'title', sign(isOver ? 'quiet' : 'bad'), isOver ? ' An outage, which is over' : ' An outage, which still lasts');
  return toned(isOver ? 'quiet' : 'bad', build('div', 'outage', title, ...[...newestFirst].reverse().map(eventRow)));
}

/** @type {(overview: Overview) => void} */
function renderEvents({ events = [], missing }) {
  const entries = events
    .filter((event) => !event.outage || event === events.find(({ outage }) => outage === event.outage))
    .map((event) => (event.outage ? events.filter(({ outage }) => outage === event.outage) : [event]));
  const shown = filter('events') === 'all' ? entries : entries.slice(0, eventsShown);
  const dates = shown.map((entry) => dateOf(Number(entry[entry.length - 1].time)));
  const rows = shown.flatMap((entry, index) => [
    dates[index] !== dates[index - 1] && build('h3', 'soft', zone() ? `${dates[index]}, UTC` : dates[index]),
    entry[0].outage ? outageStory(entry) : eventRow(entry[0]),
  ]);
  draw(
    'events', ...rows, events.length === 0 && remark('Nothing yet.'),
    shown.length < entries.length && link(addressWith({ events: 'all' }), 'more', `All ${events.length} events`), withoutNodes(missing));
}
