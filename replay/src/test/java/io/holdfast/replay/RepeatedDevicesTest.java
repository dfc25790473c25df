package io.holdfast.replay;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import io.holdfast.core.health.HostHardware;
import io.holdfast.core.passthrough.HostDevice;
import java.io.IOException;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepeatedDevicesTest {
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
}
