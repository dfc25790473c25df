package io.holdfast.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.Change;
import io.holdfast.core.Event;
import io.holdfast.core.Now;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.Step;
import io.holdfast.core.StoredState;
import io.holdfast.core.decision.Core;
import io.holdfast.core.guests.Probe;
import io.holdfast.core.guests.Service;
import io.holdfast.core.inventory.Boot;
import io.holdfast.core.inventory.Cluster;
import io.holdfast.core.inventory.ClusterId;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.HaSettings;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.isolation.Proof;
import io.holdfast.core.placement.LeaseGeneration;
import io.holdfast.core.placement.Placement;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.PVector;

/** What a record's file holds, hides and gives away. The simulator replays whole failovers. */
class RecordFileTest {
    private static final VmId VM = new VmId("vm1");
    private static final HostId HOST = new HostId("host1");
    private static final DatastoreId STORE = new DatastoreId("store");

    private final List<Recording.Decision> steps = new ArrayList<>();
    private final RecordFile.Author author = author();
    private State before = State.restore(StoredState.empty(Cluster.of(new ClusterId("c1"), "east")));
    private State state = before;

    private static RecordFile.Author author() {
        try {
            KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
            return new RecordFile.Author(
                    "1",
                    "m1",
                    new SigningKey(
                            pair.getPrivate(),
                            Base64.getEncoder().encodeToString(pair.getPublic().getEncoded())));
        } catch (GeneralSecurityException missing) {
            throw new AssertionError(missing);
        }
    }

    private void feed(Event event) {
        Step step = Core.step(state, event);
        assertThat(step.rejected()).isNull();
        state = step.state();
        steps.add(new Recording.Decision(event, step.changes(), step.commands()));
    }

    private void ask(Request request) {
        feed(new Event.Requested(new Now(2, 2), "tester", request));
    }

    @BeforeEach
    void aClusterWithSecrets() {
        feed(new Event.BecameLeader(new Now(1, 1), 1));
        Datastore.Chap chap = new Datastore.Chap("user", "SECRET-chap");
        ask(new Request.AddDatastore(
                new Datastore(STORE, "store", new Datastore.Location.Iscsi("192.0.2.1:3260", "iqn.store", 0, chap))));
        ask(new Request.AddVm(new Vm(
                        VM,
                        "db1",
                        1,
                        1L << 30,
                        List.of(new Disk("d0", STORE, "1", 1L << 30, false)),
                        List.of(),
                        new Boot("/vmlinux", "/initrd", "password=SECRET-boot"),
                        RequestedState.STOPPED,
                        RestartPriority.MEDIUM,
                        -1,
                        HaSettings.DEFAULT)
                .described(List.of(), "root: SECRET-note")));
        for (Probe probe : List.of(
                new Probe(Probe.Kind.HTTP, 80, "/?SECRET-path", List.of(), Probe.From.HOST, 1000),
                new Probe(Probe.Kind.COMMAND, 0, "", List.of("mysql", "-pSECRET-command"), Probe.From.HOST, 1000))) {
            ask(new Request.PutService(new Service(
                    "db",
                    List.of(new Service.Member(VM, "", List.of())),
                    probe,
                    Service.Needs.ALL,
                    0,
                    0,
                    Service.Status.definedAt(0))));
        }
        feed(new Event.MoveFellBack(
                new Now(3, 3), HOST, "see https://anna:SECRET-user@example.com/a?sig=SECRET-query now"));
    }

    private byte[] file() throws IOException {
        return RecordFile.write(new Recording(before, steps), author);
    }

    @Test
    void noSecretIsWrittenAndTheStepsAreRepeatedAllTheSame() throws IOException {
        byte[] file = file();
        InputStream content = new ByteArrayInputStream(file, 0, file.length - SigningKey.SIGNATURE_BYTES);
        Header header = RecordFile.header(content);
        String text = new String(new GZIPInputStream(content).readAllBytes(), StandardCharsets.UTF_8);

        assertThat(header + text).contains("db1", "example.com").doesNotContain("SECRET");
        assertThat(Verification.of(file).result()).isEqualTo(Verification.Result.SOUND);
        assertThat(Verification.of(file).repeated()).isEqualTo(steps.size());
    }

    @Test
    void everyChangedByteIsFound() throws IOException {
        byte[] file = file();
        for (int at = 0; at < file.length; at++) {
            byte[] changed = file.clone();
            changed[at] ^= (byte) (1 << (at % 8));
            assertThat(Verification.of(changed).result()).as("byte %d", at).isEqualTo(Verification.Result.NOT_SIGNED);
        }
        for (int length : new int[] {0, 10, file.length - 1, file.length + 1}) {
            assertThat(Verification.of(Arrays.copyOf(file, length)).result()).isEqualTo(Verification.Result.NOT_SIGNED);
        }
    }

    @Test
    void aDecisionThatTheCoreDoesNotMakeIsNamed() throws IOException {
        steps.add(new Recording.Decision(new Event.Tick(new Now(4, 4)), List.of(new Change.RemoveVm(VM)), List.of()));

        Verification found = Verification.of(file());

        assertThat(found.result()).isEqualTo(Verification.Result.DIFFERS);
        assertThat(found.repeated()).isEqualTo(steps.size() - 1);
        assertThat(found.detail()).contains("Tick", "RemoveVm");
    }

    private static Placement run(long run, Proof... ended) {
        return Placement.of(VM, run, HOST, "boot", List.of(new LeaseGeneration(STORE, 3)), List.of(ended));
    }

    private Verification startAfter(Placement former) throws IOException {
        before = State.restore(state.stored().apply(new Change.PutPlacement(former)));
        steps.clear();
        steps.add(new Recording.Decision(
                new Event.Tick(new Now(4, 4)), List.of(new Change.PutPlacement(run(2))), List.of()));
        return Verification.of(file());
    }

    @Test
    void aStartNeedsAProofAgainstThatHostAndThatDisk() throws IOException {
        for (Placement former : List.of(
                run(1),
                run(1, new Proof.PoweredOff(new HostId("host2"), 1, Proof.PoweredOff.How.READ_TWICE)),
                run(1, new Proof.LockedOut(HOST, 1, new DatastoreId("other"), "")),
                run(1, new Proof.LeaseExpired(HOST, 1, STORE, 3, new HostId("host2"), 7000, 8000, true)))) {
            assertThat(startAfter(former).result()).as("%s", former).isEqualTo(Verification.Result.START_WITHOUT_PROOF);
        }
        assertThat(startAfter(run(1, new Proof.LockedOut(HOST, 1, STORE, ""))).starts())
                .singleElement()
                .matches(Start::covered);
    }

    @Test
    void aRecordThatIsTooLargeLosesItsLastStepsAndSaysSo() throws IOException {
        for (int tick = 4; tick < 4000; tick++) {
            feed(new Event.Tick(new Now(tick, tick)));
        }
        int most = file().length / 2;

        byte[] cut = RecordFile.write(new Recording(before, steps), author, most);

        assertThat(cut.length).isLessThanOrEqualTo(most);
        assertThat(Verification.of(cut).result()).isEqualTo(Verification.Result.SOUND);
        assertThat(RecordFile.header(new ByteArrayInputStream(cut)).complete()).isFalse();
    }

    @Test
    void aRecordOfOtherTypesKeepsItsSignatureAndItsStarts() throws IOException {
        byte[] file = file();
        byte[] content = new String(file, 0, file.length - SigningKey.SIGNATURE_BYTES, StandardCharsets.ISO_8859_1)
                .replace("\"shape\":\"", "\"later\":1,\"shape\":\"other")
                .getBytes(StandardCharsets.ISO_8859_1);
        ByteArrayOutputStream signed = new ByteArrayOutputStream();
        signed.write(content);
        signed.write(author.key().sign(content));

        assertThat(Verification.of(signed.toByteArray()).result()).isEqualTo(Verification.Result.OTHER_VERSION);
    }

    /** Else a failover with a rare record could not be written. */
    @Test
    void everyTypeOfTheCoreCanBeWrittenAndNoFieldLooksLikeASecret() {
        Set<Class<?>> plain = Set.of(
                String.class,
                long.class,
                int.class,
                double.class,
                boolean.class,
                Long.class,
                Integer.class,
                List.class,
                Set.class,
                Map.class,
                SortedMap.class,
                PVector.class,
                PSortedMap.class,
                PSortedSet.class);
        Values.shape(RecordFile.Beginning.class, Recording.Decision.class)
                .forEach((name, fields) -> fields.forEach(field -> {
                    Class<?> type = field.getType();
                    assertThat(Modifier.isPublic(field.getDeclaringRecord().getModifiers()))
                            .as(name)
                            .isTrue();
                    assertThat(plain.contains(type) || type.isEnum() || type.isRecord() || type.isSealed())
                            .as("%s.%s", name, field.getName())
                            .isTrue();
                    if (type == String.class && field.getName().matches("(?i).*(sealed|secret|token|password|key)")) {
                        assertThat(Secrets.hides(field) || name.endsWith("ClearAlarm"))
                                .as("%s.%s is hidden", name, field.getName())
                                .isTrue();
                    }
                }));
    }
}
