package io.holdfast.agent.vm.live;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import com.google.gson.annotations.SerializedName;
import io.holdfast.protocol.agent.GuestFileSystem;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** How full the file systems of a guest are, by its guest agent. A guest may say anything. */
final class GuestFileSystems {
    static final String QUESTION = "{\"execute\":\"guest-get-fsinfo\"}";

    private static final Gson JSON = new Gson();
    private static final int LONGEST_NAME = 100;
    /** These are always full. */
    private static final Set<String> READ_ONLY = Set.of("squashfs", "erofs", "cramfs", "iso9660", "udf", "cdfs");
    /** Windows also names partitions that are not mounted, such as its nearly full one for recovery. */
    private static final Pattern MOUNTED = Pattern.compile("/|[A-Za-z]:");

    private record Answer(
            @SerializedName("return") @Nullable List<@Nullable Told> all) {}

    private record Told(
            @Nullable String mountpoint,
            @Nullable String type,
            @SerializedName("used-bytes") long used,
            @SerializedName("total-bytes") long total) {}

    private GuestFileSystems() {}

    /** Empty: the answer gives the size of none that can fill up. */
    static Optional<GuestFileSystem> fullest(String said) {
        try {
            if (JSON.fromJson(said, Answer.class) instanceof Answer answer && answer.all() != null) {
                return answer.all().stream()
                        .flatMap(told -> read(told).stream())
                        .max(Comparator.comparingDouble(GuestFileSystem::getUsedPercent));
            }
            return Optional.empty();
        } catch (JsonParseException nonsense) {
            return Optional.empty();
        }
    }

    private static Optional<GuestFileSystem> read(@Nullable Told told) {
        if (told == null || told.total() <= 0 || told.used() < 0 || told.used() > told.total()) {
            return Optional.empty();
        }
        String place = Objects.requireNonNullElse(told.mountpoint(), "");
        String type = Objects.requireNonNullElse(told.type(), "").toLowerCase(Locale.ROOT);
        if (READ_ONLY.contains(type) || !MOUNTED.matcher(place).lookingAt()) {
            return Optional.empty();
        }
        return Optional.of(GuestFileSystem.newBuilder()
                .setMountPoint(place.substring(0, Math.min(place.length(), LONGEST_NAME)))
                .setUsedPercent(100.0 * told.used() / told.total())
                .build());
    }
}
