package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PlainOriginalsTest extends InventoryRig {
    @Test
    void theWarningLastsAsLongAsThePlainData() {
        String key = done(root, "POST", "/encryption/recovery-key", "")
                .path("recoveryKey")
                .asText();
        done(root, "PUT", "/encryption/recovery-key", "{'recoveryKey': '" + key + "'}");
        done(root, "POST", "/vms", vm("'name': 'staff'"));
        done(root, "POST", "/vms/staff/actions/encrypt", "");
        await().until(() -> each(root, "/volumes", "stage").stream().allMatch("ready"::equals));
        done(root, "DELETE", "/vms/staff?disks=true", "");
        await().until(() -> !each(root, "/volumes", "name").contains("staff-disk0"));
        restart();
        await().untilAsserted(() -> assertThat(check()).contains("plain-originals", "staff-disk0-old"));

        await().until(() -> send(root, "DELETE", "/volumes/staff-disk0-old", "").status() < 300);
        await().untilAsserted(() -> assertThat(check()).doesNotContain("plain-originals"));
    }

    private String check() {
        return root.get("/readiness").body().toString();
    }
}
