package io.holdfast.core.guests;

import io.holdfast.core.inventory.VmId;
import io.holdfast.core.recovery.FailoverId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * VMs that serve together, and the probe that shows whether they do.
 *
 * @param recoveryMillis it is to answer this soon after the loss of any host or rack; 0: nothing is promised
 * @param resetAfterMillis a guest that has answered, and then fails for so long, is reset; 0: never
 */
public record Service(
        String name,
        List<Member> members,
        Probe probe,
        Needs needs,
        int recoveryMillis,
        int resetAfterMillis,
        Status status) {
    public Service {
        members = List.copyOf(members);
    }

    /** Which of its VMs must answer. */
    public enum Needs {
        ALL,
        ANY
    }

    /**
     * One of its VMs.
     *
     * @param address empty: the one that its guest agent tells
     * @param bootMillis from its process's start to its first answer, for its last starts
     */
    public record Member(VmId vm, String address, List<Integer> bootMillis) {
        private static final int KEPT = 5;

        public Member {
            bootMillis = List.copyOf(bootMillis);
        }

        public Member booted(int millis) {
            List<Integer> more = new ArrayList<>(bootMillis);
            more.add(millis);
            return new Member(vm, address, more.subList(Math.max(0, more.size() - KEPT), more.size()));
        }

        /** -1: no start was measured. */
        public int slowestBootMillis() {
            return bootMillis.stream().mapToInt(Integer::intValue).max().orElse(-1);
        }
    }

    /** How it stands. */
    public enum Stage {
        /** It is wanted, and has not answered since it was defined or switched on. */
        STARTING,
        UP,
        /** It has answered, and does so no more: an outage. */
        DOWN,
        /** Its VMs were stopped on purpose. */
        OFF
    }

    /**
     * What has been observed. Instants are wall-clock milliseconds.
     *
     * @param failover that of the outage; null: none
     * @param backWallMillis the end of its last outage; 0: it had none
     * @param takeOverMillis from the end of one guest to the answer of another that ran already; -1: never measured
     */
    public record Status(
            long definedWallMillis,
            Stage stage,
            long sinceWallMillis,
            @Nullable FailoverId failover,
            long backWallMillis,
            int takeOverMillis) {
        public static Status definedAt(long wallMillis) {
            return new Status(wallMillis, Stage.STARTING, wallMillis, null, 0, -1);
        }

        public Status to(Stage next, long since, @Nullable FailoverId cause) {
            long back = stage == Stage.DOWN && next == Stage.UP ? since : backWallMillis;
            return new Status(definedWallMillis, next, since, cause, back, takeOverMillis);
        }

        public Status tookOverIn(int millis) {
            return new Status(definedWallMillis, stage, sinceWallMillis, failover, backWallMillis, millis);
        }
    }

    public @Nullable Member member(VmId vm) {
        for (Member member : members) {
            if (member.vm().equals(vm)) {
                return member;
            }
        }
        return null;
    }

    public Service with(Status other) {
        return new Service(name, members, probe, needs, recoveryMillis, resetAfterMillis, other);
    }

    /** With this member in the place of that VM's. */
    public Service with(Member other) {
        List<Member> all = members.stream()
                .map(each -> each.vm().equals(other.vm()) ? other : each)
                .toList();
        return new Service(name, all, probe, needs, recoveryMillis, resetAfterMillis, status);
    }
}
