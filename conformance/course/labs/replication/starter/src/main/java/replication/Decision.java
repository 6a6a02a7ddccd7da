package replication;

/** The command that is chosen for a slot. This file is given. */
public record Decision(int slot, String cmd) {
}
