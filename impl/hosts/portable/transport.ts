/** What the host needs of a network. */

/**
 * Opens channels between processes. Of two processes, the one with the lower number connects, and connects again
 * whenever their channel has ended. With `connectsToAll`, the other one may connect, too.
 * If your network only has messages, `overMessages` makes a transport of it.
 */
export interface Transport {
  /** Starts to accept channels. It is called once, before `connect`. If it throws, `createElector` does. */
  listen(host: TransportHost): void | Promise<void>;
  /** Opens a channel to the process with this name. If that fails, the channel ends. */
  connect(to: string): Channel;
  /**
   * Whether a new channel to this process is refused, as by a closed port. Silence is no refusal. The host only asks
   * with the option `allowTwoLeadersOnDisconnect`, also for its own name.
   */
  isRefused?(to: string): Promise<boolean>;
  /** Releases everything. The host has closed its channels before. */
  close(): void | Promise<void>;
  /**
   * Whether a second process with the same name could run unnoticed. The host then also connects to its own name,
   * and takes no part while another process answers there.
   */
  readonly mayHaveTwin?: boolean;
  /**
   * Whether `connect` may also be called for a process with a lower number, and for a voter that is not in `others`.
   * Without that, a new process cannot find the running ones, so stop all processes before you change their list.
   */
  readonly connectsToAll?: boolean;
}

/** The process that uses a transport. */
export interface TransportHost {
  /** The name of this process. */
  readonly name: string;
  /** The names of the other processes. */
  readonly others: readonly string[];
  /** Takes a channel that another process has opened. */
  accept(channel: Channel): void;
  /** Passes an error to `onError`, unless one with the same message was passed before. */
  report(error: Error): void;
  /** Counts something that the transport has refused, for the metrics. */
  refuse(why: "stranger" | "too many strangers" | "oversized frame"): void;
}

/** Carries texts of up to 64 kB in both directions, in order. It may lose texts, and may end at any moment. */
export interface Channel {
  /** Starts to pass events to the host. It is called once, before `send`. */
  start(listener: ChannelListener): void;
  /**
   * Sends a text, or keeps it until the channel is open. If it throws, the host closes the channel.
   *
   * @returns `false` if further messages should wait for `drained`
   */
  send(text: string): unknown;
  /** Ends the channel, if possible after the texts that were sent. */
  close(): void;
  /** Whether the other end has proved that it is the process with this name. Without this function, it is believed. */
  isFrom?(name: string): boolean;
}

/**
 * The events of a channel. Do not raise them within a call from the host. It ignores them after it has closed the
 * channel.
 */
export interface ChannelListener {
  /** A text has arrived. */
  receive(text: string): void;
  /** The channel takes messages again, after `send` has returned `false`. */
  drained(): void;
  /** The channel has ended, or could not be opened. */
  closed(): void;
}
