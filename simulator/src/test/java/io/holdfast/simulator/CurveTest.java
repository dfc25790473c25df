package io.holdfast.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The corners of the curve that the manual shows. */
class CurveTest {
    @ParameterizedTest
    @CsvSource({"ONE_HOST,SIGN_OF_LIFE,55,65", "ONE_HOST,ON,12,16", "ONE_HOST,SILENT,6,9", "RACK,SILENT,12,16"})
    void guestsOutlastTheShorterPauseAndAreRestartedInTheLongerOne(
            Curve.Scope scope, Curve.Bmcs bmcs, int shorter, int longer) {
        assertThat(Curve.share(scope, bmcs, shorter, 1)).isZero();
        assertThat(Curve.share(scope, bmcs, longer, 1)).isEqualTo(1);
    }

    @Test
    void aPauseOfAllHostsEndsNoGuest() {
        assertThat(Curve.share(Curve.Scope.ALL_HOSTS, Curve.Bmcs.SILENT, 120, 1))
                .isZero();
    }
}
