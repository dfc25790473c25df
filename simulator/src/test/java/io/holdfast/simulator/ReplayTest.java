package io.holdfast.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.Event;
import io.holdfast.core.State;
import io.holdfast.core.Step;
import io.holdfast.replay.RecordFile;
import io.holdfast.replay.Recorder;
import io.holdfast.replay.Recording;
import io.holdfast.replay.SigningKey;
import io.holdfast.replay.Verification;
import io.holdfast.simulator.world.ProductRules;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.ArrayList;
import java.util.Base64;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Every failover of random histories is recorded, written, read and decided again. */
class ReplayTest {
    /** Follows each played manager by its state. */
    private static final class Recorded extends ProductRules {
        private final Map<State, Recorder> recorders = new IdentityHashMap<>();
        private final List<Recording> recordings = new ArrayList<>();

        @Override
        public Step step(State state, Event event) {
            Step step = super.step(state, event);
            Recorder known = recorders.remove(state);
            Recorder recorder = known != null ? known : new Recorder(recordings::add);
            if (step.rejected() == null) {
                recorder.stepped(state, event, step);
            }
            recorders.put(step.state(), recorder);
            return step;
        }
    }

    @Test
    void theRecordsOfRandomHistoriesAreSound() throws Exception {
        KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        SigningKey key = new SigningKey(
                pair.getPrivate(),
                Base64.getEncoder().encodeToString(pair.getPublic().getEncoded()));
        Set<String> proofs = new TreeSet<>();
        for (long seed = 1; seed <= 40; seed++) {
            Recorded rules = new Recorded();
            History.run(seed, Options.DEFAULT, rules, null, false);
            for (Recording recording : rules.recordings) {
                Verification found =
                        Verification.of(RecordFile.write(recording, new RecordFile.Author("1", "m1", key)));

                assertThat(found.result())
                        .as("seed %d: %s %s", seed, found.detail(), found.starts())
                        .isEqualTo(Verification.Result.SOUND);
                assertThat(found.repeated()).isEqualTo(recording.steps().size());
                found.starts().forEach(start -> proofs.addAll(start.proofs()));
            }
        }
        assertThat(proofs).contains("powered-off", "process-ended", "locked-out", "lease-expired");
    }
}
