package io.holdfast.manager.accounts;

import io.holdfast.manager.problem.Catalogue;

/** Why a sign-in is refused. */
enum SignInText implements Catalogue {
    GROUPS_LEFT_OUT,
    PROVIDER_REFUSES_CLIENT
}
