// Types of the cluster's page. Answers are the messages of usage.proto and activity.proto as JSON: bytes in base64, long integers as text,
// and no field that has its default value.

/** Asks for what a tab shows, and returns what draws it. */
type Part = (isNew: boolean) => Promise<() => void>;

/** How a node is, in one role or in all. */
interface Standing {
  name: string;
  tone: Tone;
  works: boolean;
  note: string;
  /** Only of a node that is away. */
  address?: string;
}

interface TileOptions {
  note?: string;
  /** For each point, whether the true value may be higher. */
  isPartial?: boolean[];
  /** What stands in place of a last point that is unknown. */
  absent?: string;
}

/** A line of a comparison: removed, added, or in both values. */
type Change = [sign: '-' | '+' | ' ', line: string];

interface ShownValue {
  kind: string;
  lines: string[];
  /** The bytes that the node has sent, in base64. */
  sent: string;
  size: number;
  isCut: boolean;
}

interface ClusterEvent {
  time: string;
  text: string;
  warning?: boolean;
  nodes: string[];
  part?: 'CAUSE' | 'EFFECT' | 'MEANWHILE' | 'END';
  outage?: string;
}

interface Overview {
  events?: ClusterEvent[];
  coverage: ('ALL_CLIENT_NODES' | 'SOME_CLIENT_NODES' | 'NO_CLIENT_NODE')[];
  lacks_learners?: boolean;
  writes_per_second: number[];
  reads_per_second: number[];
  write_p99_milliseconds: number[];
  stored_bytes: number[];
  store_limit_bytes?: string;
  backup_time?: string;
  has_archive?: boolean;
  replica?: ReplicaSummary;
  replica_lag_milliseconds?: number[];
  recovery_window?: { from: string; to: string; healthy?: boolean };
  fullest_quota?: number;
  missing?: string[];
}

interface KeyGroup {
  name?: string;
  kind?: 'PREFIX' | 'CUT';
  keys?: string;
  bytes?: string;
  history_bytes?: string;
}

interface LeasedKey {
  name: string;
  cut?: boolean;
  value?: string;
  lease?: string;
  granted_seconds?: string;
  remaining_seconds?: string;
}

interface ListedLock {
  prefix: string;
  contenders: string;
  first?: LeasedKey[];
}

interface Quota {
  prefix: string;
  limit_bytes: string;
  used_bytes?: string;
}

interface Source {
  user?: string;
  address?: string;
  prefix?: string;
}

interface Load extends Source {
  requests?: number;
  bytes?: number;
  waiting?: number;
}

interface Delay extends Source {
  verb: string;
  seconds: number;
}

interface Answers {
  login: { token: string };
  logout: object;
  keys: { rows?: KeyGroup[]; next?: string };
  versions: { versions?: { revision: string; version?: string; value?: string; value_bytes?: string; lease?: string }[]; more?: boolean; forbidden?: boolean };
  leases: { keys?: LeasedKey[]; locks?: ListedLock[]; next?: string; locks_next?: string };
  usage: { rows?: KeyGroup[]; total: KeyGroup };
  quotas: { quotas?: Quota[] };
  top: { callers?: Load[]; prefixes?: Load[]; slow?: Delay[]; lagging?: Delay[]; missing?: string[] };
  log: { lines?: { node: string; time: string; level?: number; message: string }[]; omitted?: string; missing?: string[] };
}

interface ReplicaSummary {
  healthy?: boolean;
  sentence: string;
  lag_milliseconds?: string;
  compared_time?: string;
  compared_revision?: string;
}
