package io.holdfast.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import io.holdfast.core.health.EndCause;
import io.holdfast.core.health.HostHardware;
import io.holdfast.core.health.VmState;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.passthrough.HostDevice;
import java.io.IOException;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepeatedListsTest {
    private static HostHardware with(String name) {
        return HostHardware.UNKNOWN.withDevices(
                List.of(new HostDevice("usb-1-1", "0529", "0001", name, "", "", false, null, "", "", 0)));
    }

    @Test
    void recordHoldsTheDevicesOfAHostOnce() throws IOException {
        HostHardware one = with("dongle");
        HostHardware other = with("reader");
        List<HostHardware> reports = List.of(one, HostHardware.UNKNOWN, other, other, one);
        StringWriter text = new StringWriter();
        try (JsonGenerator out = new JsonFactory().createGenerator(text)) {
            Values writer = new Values();
            for (HostHardware report : reports) {
                writer.write(out, report);
            }
        }
        assertThat(text.toString()).containsOnlyOnce("dongle").containsOnlyOnce("reader");
        try (JsonParser in = new JsonFactory().createParser(text.toString())) {
            Values reader = new Values();
            for (HostHardware report : reports) {
                in.nextToken();
                assertThat(reader.read(in, HostHardware.class)).isEqualTo(report);
            }
        }
    }

    /** Both kinds of list in one value. */
    public record Told(List<VmStatus> vms, HostHardware hardware, List<VmStatus> again) {}

    private static final List<VmStatus> VMS =
            List.of(new VmStatus(new VmId("web"), 1, VmState.RUNNING, EndCause.NONE, ""));
    private static final Told TOLD = new Told(VMS, with("dongle"), VMS);

    private static String written() throws IOException {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = new JsonFactory().createGenerator(text)) {
            new Values().write(out, TOLD);
        }
        return text.toString();
    }

    private static Told read(String text) throws IOException {
        try (JsonParser in = new JsonFactory().createParser(text)) {
            in.nextToken();
            return new Values().read(in, Told.class);
        }
    }

    @Test
    void recordHoldsTheVmsOfAHostOnce() throws IOException {
        assertThat(written()).containsOnlyOnce("web");
        assertThat(read(written())).isEqualTo(TOLD);
    }

    @Test
    void devicesAreNotTakenForVms() throws IOException {
        String wrong = written().replaceFirst("0]$", "1]");
        assertThatThrownBy(() -> read(wrong)).hasMessage("there is no list 1");
    }
}
