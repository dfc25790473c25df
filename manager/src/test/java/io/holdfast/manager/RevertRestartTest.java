package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;

import java.util.List;
import org.junit.jupiter.api.Test;

class RevertRestartTest extends InventoryRig {
    @Test
    void noGuestIsEndedThatCouldNotStartAfterItsRevert() {
        done(root, "POST", "/vms", vm("'name': 'web'"));
        done(root, "POST", "/vms/web/actions/start", "{}");
        await().until(() ->
                send(root, "POST", "/vms/web/snapshots", "{'name': 'old'}").status() == 201);
        String revert = "/vms/web/snapshots/old/actions/revert?restart=true";

        done(root, "POST", "/vms/web/actions/fence", "{'kill': false, 'hold': true}");
        refused("reject-vm-held", root, "POST", revert, "");
        done(root, "POST", "/vms/web/actions/release", "");

        for (String host : List.of("host1", "host2")) {
            done(root, "POST", "/hosts/" + host + "/actions/maintenance", "{'enabled': true, 'drain': false}");
        }
        refused("reject-restart", root, "POST", revert, "");
    }
}
