package io.holdfast.provider.plugin;

import io.holdfast.provider.schema.Attribute;
import io.holdfast.provider.schema.Block;
import io.holdfast.provider.wire.Wire;

/** Blocks as OpenTofu is told of them. */
final class Layouts {
    private Layouts() {}

    static Wire.Layout of(Block block) {
        return Wire.Layout.newBuilder().setRoot(group(block)).build();
    }

    private static Wire.Group group(Block block) {
        Wire.Group.Builder group = Wire.Group.newBuilder().setHelp(block.help());
        for (Attribute attribute : block.attributes()) {
            Attribute.Source source = attribute.source();
            group.addFieldsBuilder()
                    .setName(attribute.name())
                    .setType(attribute.type().json)
                    .setHelp(attribute.help())
                    .setNeeded(source == Attribute.Source.REQUIRED)
                    .setAllowed(source == Attribute.Source.OPTIONAL || source == Attribute.Source.EITHER)
                    .setFilledIn(source == Attribute.Source.PROVIDER || source == Attribute.Source.EITHER)
                    .setHidden(attribute.isSecret());
        }
        for (Block inner : block.blocks()) {
            group.addSubgroupsBuilder()
                    .setName(inner.name())
                    .setGroup(group(inner))
                    .setRepetition(inner.repeated() ? 2 : 1);
        }
        return group.build();
    }
}
