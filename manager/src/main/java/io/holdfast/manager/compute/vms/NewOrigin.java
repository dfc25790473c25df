package io.holdfast.manager.compute.vms;

import io.holdfast.core.State;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.volumes.Template;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.compute.customization.GuestAddress;
import io.holdfast.manager.compute.customization.NewCustomization;
import io.holdfast.manager.frame.http.Directory;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.manager.frame.view.Fields;
import java.net.InetAddress;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives a new VM its origin and its tags. */
final class NewOrigin {
    private NewOrigin() {}

    /** @param clone a clone runs the image of its original, so it keeps that one's template */
    static Vm apply(State state, Fields fields, Vm vm, boolean clone, Consumer<Words> warn) {
        Vm.Origin origin = vm.origin();
        List<String> inherited = vm.tags();
        if (!clone
                && findImage(state, fields) instanceof Volume image
                && image.template() instanceof Template template) {
            Template.Description description = template.description();
            origin = new Vm.Origin(0, image.shownId(), image.name(), description.version(), "", false);
            inherited = description.tags();
            if (description.deprecated()) {
                warn.accept(VmText.TEMPLATE_DEPRECATED.of(vm.name(), image.name()));
            }
        }
        List<String> asked = fields.has("tags") ? fields.texts("tags") : List.of();
        boolean customized = fields.has(NewCustomization.FIELD) || (origin.customized() && !fields.has("cloudInit"));
        return vm.but()
                .origin(origin.withCreated(Vm.Origin.NOW)
                        .withAddress(readAddress(fields, vm))
                        .withCustomized(customized))
                .tags(Stream.concat(inherited.stream(), asked.stream()).toList())
                .build();
    }

    private static @Nullable Volume findImage(State state, Fields fields) {
        if (fields.has("template")) {
            return Directory.volumeIn(state, "template", fields.text("template"));
        }
        Fields first = fields.objects("disks").stream().findFirst().orElse(null);
        return first == null || !first.has("image")
                ? null
                : Directory.volumeIn(state, first.path("image"), first.text("image"));
    }

    /** Returns it in one spelling, so that two addresses can be compared as texts. */
    private static String readAddress(Fields fields, Vm vm) {
        for (String way : List.of("cloudInit", NewCustomization.FIELD)) {
            if (fields.object(way) instanceof Fields guest
                    && GuestAddress.read(guest, vm.nics()) instanceof GuestAddress asked) {
                return InetAddress.ofLiteral(asked.withoutPrefix()).getHostAddress();
            }
        }
        return "";
    }
}
