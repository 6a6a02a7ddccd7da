package replication;

/** A vote for a command in a slot and a ballot. This file is given. */
public record Vote(int slot, int bal, String cmd) {
}
