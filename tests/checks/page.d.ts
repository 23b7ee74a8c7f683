// Types of the web page's scripts. Those of /status.json are read off the expected documents of the node's own tests, so that a field
// that the node renames or removes is an error in the script that reads it.

type Everything = typeof import('../Paxos.Node.Tests/Telemetry/status-everything.json');
type RoleName = 'proposer' | 'acceptor' | 'learner' | 'client';
type Member = Everything['members'][number];

type Status = Omit<Everything, RoleName | 'leader' | 'tls'> & { leader: string | null; tls: Everything['tls'] | null }
  & { [Role in RoleName]: Everything[Role] | null };

type Tone = 'good' | 'warn' | 'bad' | 'quiet' | 'accent';

/** False stands for nothing. */
type Child = Node | string | false;

/** As in activity.proto. */
interface SeenWrite {
  id?: string;
  kind: string;
  steps: WriteStep[];
}

interface WriteStep {
  role: RoleName;
  time: string;
  milliseconds?: number;
  slot?: string;
  ballot?: string;
  voters?: string[];
  revision?: string;
  refusal?: string;
  failure?: string;
}

/** One term with its value in a list, and a note below the value. */
interface Term {
  term: string;
  value: string;
  tone?: Tone;
  title?: string;
  note?: string;
  noteTone?: Tone;
  wide?: boolean;
}

interface LogLine {
  sequence: number;
  time: string;
  level: string;
  category: string;
  eventId: number;
  message: string;
}

interface LineEntry {
  line: LogLine;
  rank: number;
  haystack: string;
  row?: HTMLElement | null;
}

/** Stands in the log where lines are missing. */
interface GapEntry {
  line?: undefined;
  gap: string;
  row?: HTMLElement | null;
}

type Entry = LineEntry | GapEntry;
