package replication;

/** What a node is in the ballot that it has promised. This file is given. */
public enum Status {
    FOLLOWER, CANDIDATE, LEADER
}
