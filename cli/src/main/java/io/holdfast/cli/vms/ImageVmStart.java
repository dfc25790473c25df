package io.holdfast.cli.vms;

import io.holdfast.api.Api;
import io.holdfast.cli.client.Given;
import io.holdfast.cli.command.Session;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@link VmStart} of a VM from a template or an image, which need not wait for its disks. */
final class ImageVmStart {
    @Mixin
    VmStart then = new VmStart();

    @Option(
            names = "--start-at-once",
            description = "Start it in seconds, and copy its template or image while it runs")
    boolean atOnce;

    int create(Session session, Api.NewVm body) {
        then.start |= atOnce;
        return then.create(session, body.copyWhileRunning(Given.flag(atOnce)));
    }
}
