package io.holdfast.manager.report;

import io.holdfast.manager.problem.Catalogue;

/** What the report says when it can't be made. */
public enum ReportText implements Catalogue {
    HISTORY_UNREADABLE
}
