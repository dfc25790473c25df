openapi: 3.1.0
info:
  title: Holdfast
  version: 0.5.0
  license: {name: Apache-2.0, identifier: Apache-2.0}
  description: |
    The management interface of Holdfast; console and CLI use nothing else.

    Names and ids are interchangeable in paths and in references (`cluster`, `host`, `datastore`).
    Instants are ISO-8601 UTC with milliseconds, durations `…Millis`, sizes `…Bytes`. Lists come as `{"items": […]}`.
    Errors are `application/problem+json` in the language of `Accept-Language` (`en` or `zh`).
    Every operation but those with `x-role: open` needs a key (`Authorization: Bearer …`: a token, or root's on a management node) or the cookie of a session, with the role that `x-role` names: 401 without, 403 with too small a role.
    The role must be global, unless `x-scope` says that a role on a `cluster`, on a `folder`, or even on a `group` of VMs, is enough. Lists and the event stream then leave out everything else, and asking for it gives 404.
    Every write but the enrolment and those about sessions, accounts and tokens takes an `Idempotency-Key` header (any string up to 200 characters): the same key again gives the first answer again and no second effect.
    With the setting `four-eyes=on`, whatever destroys data or weakens a proof is answered with 409 `second-person`, until another person with the role approves it at `/approvals`, or sends the same request, body included, within an hour. `docs/guides/accounts.md` lists these operations.
    Root and its tokens count as neither, and get 409 `root-alone`. In an emergency root adds `?breakGlass=REASON`: the audit keeps the reason, and an alarm shows it.
    An answer that begins long work names its task, in the header `Holdfast-Task` and in the field `taskId`. Follow it at `/tasks/{task}`.
    Texts for people are `Text`: a message code, its arguments, and the sentence in both languages.
servers:
  - url: /api/v1
security: [{key: []}, {session: []}]
paths:
  /status:
    get:
      operationId: getStatus
      x-role: open
      security: []
      summary: The manager itself and the cluster in figures
      description: 'A caller who has not signed in, or who sends the header `Prefer: return=minimal`, is told only who leads. That answer never waits for the database.'
      parameters: [{$ref: '#/components/parameters/CountProtected'}]
      responses:
        '200': {description: Status, content: {application/json: {schema: {$ref: '#/components/schemas/Status'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /openapi.yaml:
    get:
      operationId: getOpenApi
      x-role: viewer
      x-scope: group
      summary: This document
      responses:
        '200': {description: This document, content: {application/yaml: {schema: {type: string}}}}
        default: {$ref: '#/components/responses/Problem'}
  /session:
    get:
      operationId: getSession
      x-role: viewer
      x-scope: group
      summary: Who is signed in, and with which roles
      responses:
        '200': {description: Session, content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: signIn
      x-role: open
      security: []
      summary: Sign in, by name and password, by a passkey, or by a link that works once
      description: |
        The answer sets the cookie `holdfast-session`, which browsers send from then on. Programs send its value as `Authorization: Bearer …`; a token is better for them.
        Five wrong passwords in a row lock an account for 15 minutes. A refusal does not tell a wrong name from a wrong password or a locked account.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              oneOf:
                - {type: object, required: [name, password], properties: {name: {type: string}, password: {type: string}, code: {type: string, description: 'Of the second factor, or a recovery code; without it, 401 `code-needed` says that the account has one'}}}
                - {type: object, description: 'The assertion of a passkey, all in Base64url', required: [passkey, clientData, authenticatorData, signature], properties: {passkey: {type: string, description: Id of the credential}, clientData: {type: string}, authenticatorData: {type: string}, signature: {type: string}}}
                - {type: object, required: [link], properties: {link: {type: string, description: What stands in the link after `#`}}}
                - {type: object, required: [code, state], properties: {code: {type: string, description: With which the OpenID provider has sent the browser back}, state: {type: string}}}
            examples:
              password: {value: {name: admin, password: correct horse battery}}
      responses:
        '200': {description: Signed in, content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: signOut
      x-role: viewer
      x-scope: group
      summary: Sign out; the session lets nobody in any more
      responses:
        '204': {description: Signed out}
        default: {$ref: '#/components/responses/Problem'}
  /session/challenge:
    get:
      operationId: getChallenge
      x-role: open
      security: []
      summary: A challenge to make a passkey with, or to sign in with one; it counts once, within five minutes
      responses:
        '200': {description: Its UTF-8 bytes are the challenge of WebAuthn, content: {application/json: {schema: {type: object, required: [challenge], properties: {challenge: {type: string}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /session/passkeys:
    get:
      operationId: listPasskeys
      x-role: viewer
      x-scope: group
      summary: The passkeys of one's own local account
      responses:
        '200': {description: Passkeys, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/Passkey'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: addPasskey
      x-role: viewer
      x-scope: group
      summary: Add a passkey that a device has made; the device must have verified its user
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name, present, clientData, attestation]
              properties:
                name: {type: string}
                present: {type: string, description: Password of the account}
                code: {type: string, description: 'Of the second factor, or a recovery code; needed if the account has a second factor'}
                clientData: {type: string, description: clientDataJSON in Base64url}
                attestation: {type: string, description: attestationObject in Base64url}
      responses:
        '201': {description: Added, content: {application/json: {schema: {$ref: '#/components/schemas/Passkey'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /session/passkeys/{passkey}:
    parameters: [{name: passkey, in: path, required: true, schema: {type: string}, description: Its id}]
    delete:
      operationId: deletePasskey
      x-role: viewer
      x-scope: group
      summary: Remove one of one's own passkeys; all other sessions of the account end, and this one gets a new cookie
      responses:
        '204': {description: Removed}
        default: {$ref: '#/components/responses/Problem'}
  /session/second-factor:
    post:
      operationId: beginSecondFactor
      x-role: viewer
      x-scope: group
      summary: Make a secret for an authenticator app; it counts once a code has confirmed it
      responses:
        '201':
          description: Made; shown this once
          content:
            application/json:
              schema:
                type: object
                required: [secret, address]
                properties:
                  secret: {type: string, description: Base32}
                  address: {type: string, description: 'The same as `otpauth://` address, for a QR code'}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: confirmSecondFactor
      x-role: viewer
      x-scope: group
      summary: Send the first code; from then on the account is asked for one
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [code, present], properties: {code: {type: string}, present: {type: string, description: Password of the account}}}
      responses:
        '200':
          description: The second factor counts
          content:
            application/json:
              schema:
                type: object
                required: [recoveryCodes]
                properties:
                  recoveryCodes: {type: array, items: {type: string}, description: 'For a lost device, each for once; shown this once'}
        default: {$ref: '#/components/responses/Problem'}
  /session/openid:
    get:
      operationId: isOpenIdOffered
      x-role: open
      security: []
      summary: Whether people can sign in at an OpenID provider
      responses:
        '200': {description: Whether, content: {application/json: {schema: {type: object, required: [offered], properties: {offered: {type: boolean}}}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: goToOpenId
      x-role: open
      security: []
      summary: Begin to sign in at the OpenID provider
      description: The browser opens the address. The provider sends it back to the console's page `/sign-in` with a code and a state, which `POST /session` takes within ten minutes.
      responses:
        '200': {description: Where to go, content: {application/json: {schema: {type: object, required: [address], properties: {address: {type: string}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /session/password:
    put:
      operationId: choosePassword
      x-role: viewer
      x-scope: group
      summary: Choose another password for one's own account; its other sessions end
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [password]
              properties:
                present: {type: string, description: 'The present password; left out while the account has none, or after signing in by a link'}
                password: {type: string, description: 10 to 200 characters}
      responses:
        '200': {description: Changed, content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /authority:
    get:
      operationId: getAuthority
      x-role: viewer
      summary: The cluster's certificate authority, and how far a change of it is
      responses:
        '200': {description: Authority, content: {application/json: {schema: {$ref: '#/components/schemas/Authority'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /authority/change:
    post:
      operationId: changeAuthority
      x-role: security-officer
      summary: Replace the authority by a new one while everything runs; a change that is under way just goes on
      responses:
        '202': {description: Begun, content: {application/json: {schema: {$ref: '#/components/schemas/Authority'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /certificate:
    get:
      operationId: getCertificate
      x-role: viewer
      summary: The certificate that browsers see
      responses:
        '200': {description: Certificate, content: {application/json: {schema: {$ref: '#/components/schemas/WebCertificate'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: installCertificate
      x-role: security-officer
      summary: Install another one, on both nodes of a pair, without a restart
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [certificate, key]
              properties:
                certificate: {type: string, description: 'PEM: the chain, the server''s own certificate first'}
                key: {type: string, description: 'PEM: PKCS #8, not encrypted'}
      responses:
        '200': {description: Installed, content: {application/json: {schema: {$ref: '#/components/schemas/WebCertificate'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteCertificate
      x-role: security-officer
      summary: Go back to the one of the cluster's own authority
      responses:
        '204': {description: Removed}
        default: {$ref: '#/components/responses/Problem'}
  /accounts:
    get:
      operationId: listAccounts
      x-role: security-officer
      summary: Accounts of people
      responses:
        '200': {description: Accounts, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/Account'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createAccount
      x-role: security-officer
      summary: Add an account; without a password only a link lets in
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name, roles]
              properties:
                name: {type: string}
                roles: {type: array, items: {$ref: '#/components/schemas/Grant'}}
                password: {type: string}
            examples:
              operator: {value: {name: li.na, roles: [operator]}}
      responses:
        '201': {description: Added, content: {application/json: {schema: {$ref: '#/components/schemas/Account'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /accounts/{account}:
    parameters: [{$ref: '#/components/parameters/Account'}]
    get:
      operationId: getAccount
      x-role: security-officer
      summary: One account
      responses:
        '200': {description: Account, content: {application/json: {schema: {$ref: '#/components/schemas/Account'}}}}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: updateAccount
      x-role: security-officer
      summary: Change roles or password, switch an account off, or unlock it
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                roles: {type: array, items: {$ref: '#/components/schemas/Grant'}}
                enabled: {type: boolean, description: "Switched off, its sessions end"}
                locked: {type: boolean, description: false unlocks it}
                password: {type: string}
            examples:
              unlock: {value: {locked: false}}
      responses:
        '200': {description: Changed, content: {application/json: {schema: {$ref: '#/components/schemas/Account'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteAccount
      x-role: security-officer
      summary: Remove an account; its sessions end, and the tokens it made
      responses:
        '204': {description: Removed}
        default: {$ref: '#/components/responses/Problem'}
  /accounts/{account}/second-factor:
    parameters: [{$ref: '#/components/parameters/Account'}]
    delete:
      operationId: deleteSecondFactor
      x-role: security-officer
      summary: Take the second factor and all passkeys away from a person who has lost the device; the person's sessions end, and only the password is asked for then
      responses:
        '204': {description: Taken away}
        default: {$ref: '#/components/responses/Problem'}
  /accounts/{account}/link:
    parameters: [{$ref: '#/components/parameters/Account'}]
    post:
      operationId: createSignInLink
      x-role: security-officer
      summary: Make a link that lets this account in once, within a day
      description: While there is no account yet, this makes the first one, with every role.
      responses:
        '201':
          description: Made
          content:
            application/json:
              schema:
                type: object
                required: [name, path, ends]
                properties:
                  name: {type: string}
                  path: {type: string, description: To be opened below the console's address}
                  host: {type: string, description: 'Where other machines reach the console: the virtual IP of a pair, or else the manager''s address'}
                  ends: {type: string, format: date-time}
        default: {$ref: '#/components/responses/Problem'}
  /directory:
    get:
      operationId: getDirectory
      x-role: security-officer
      summary: The company's directory (LDAP, Active Directory), by which people sign in; without servers there is none
      responses:
        '200': {description: Settings, content: {application/json: {schema: {$ref: '#/components/schemas/Directory'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: setDirectory
      x-role: security-officer
      summary: Let the people of a directory sign in, with the roles that their groups give
      description: |
        The directory is asked first, with these settings: a server that does not answer, a certificate that does not fit, a wrong password or a group that is not there is refused, and nothing changes.
        A local account never waits for the directory, and nobody of the directory gets the name of one.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [servers, base, roles]
              properties:
                servers: {type: array, items: {type: string}, description: 'Asked in this order: `ldaps://HOST[:PORT]`, or `ldap://HOST[:PORT]` with StartTLS'}
                authority: {type: string, description: 'PEM: the only authorities that count for the certificates of the servers; left out: those of the management node'}
                bindName: {type: string, description: 'With which people are searched: a distinguished name, in Active Directory also name@domain'}
                bindPassword: {type: string, description: 'Left out: the stored one, if servers, authority and bindName are those of before'}
                base: {type: string, description: Below which people are searched}
                nameAttribute: {type: string, description: 'Holds the name that people type; left out: `uid`, in Active Directory `sAMAccountName`'}
                filter: {type: string, default: (objectClass=person), description: What else an entry must be}
                roles: {type: array, items: {$ref: '#/components/schemas/GroupRole'}}
            examples:
              activeDirectory: {value: {servers: ['ldaps://dc1.example.com'], bindName: holdfast@example.com, bindPassword: secret, base: 'dc=example,dc=com', roles: [{group: 'cn=vm-operators,ou=groups,dc=example,dc=com', role: operator}]}}
      responses:
        '200': {description: Counts from now on, content: {application/json: {schema: {$ref: '#/components/schemas/Directory'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteDirectory
      x-role: security-officer
      summary: Forget the directory; the sessions of its people end
      responses:
        '204': {description: Forgotten}
        default: {$ref: '#/components/responses/Problem'}
  /directory/actions/find:
    post:
      operationId: findInDirectory
      x-role: security-officer
      summary: Look up which roles somebody would have, without a password
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [name], properties: {name: {type: string}}}
      responses:
        '200':
          description: Found
          content:
            application/json:
              schema:
                type: object
                required: [name, entry, roles]
                properties:
                  name: {type: string}
                  entry: {type: string, description: Distinguished name}
                  roles: {type: array, items: {$ref: '#/components/schemas/Grant'}}
        default: {$ref: '#/components/responses/Problem'}
  /openid:
    get:
      operationId: getOpenId
      x-role: security-officer
      summary: The OpenID provider by which people sign in; without an issuer there is none
      responses:
        '200': {description: Settings, content: {application/json: {schema: {$ref: '#/components/schemas/OpenId'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: setOpenId
      x-role: security-officer
      summary: Let the people of an OpenID provider sign in, with the roles of their groups
      description: At the provider, register the address `https://NAME/sign-in` for each name under which browsers open the console. The ID token has to hold the groups.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [issuer, clientId, roles]
              properties:
                issuer: {type: string, description: 'Its address, as it names itself; `https://` only'}
                clientId: {type: string}
                clientSecret: {type: string, description: 'Left out: the stored one, if issuer, authority and clientId are those of before'}
                authority: {type: string, description: 'PEM: the only authorities that count for its certificate; left out: those of the management node'}
                scopes: {type: array, items: {type: string}, default: [profile], description: Asked for besides `openid`}
                nameClaim: {type: string, default: preferred_username}
                groupsClaim: {type: string, default: groups}
                roles: {type: array, items: {$ref: '#/components/schemas/GroupRole'}}
            examples:
              keycloak: {value: {issuer: 'https://login.example.com/realms/staff', clientId: holdfast, clientSecret: secret, roles: [{group: vm-team, role: operator}]}}
      responses:
        '200': {description: Counts from now on, content: {application/json: {schema: {$ref: '#/components/schemas/OpenId'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteOpenId
      x-role: security-officer
      summary: Forget the provider; the sessions of its people end
      responses:
        '204': {description: Forgotten}
        default: {$ref: '#/components/responses/Problem'}
  /idle-limits:
    get:
      operationId: getIdleLimits
      x-role: security-officer
      summary: After how long a session without use ends
      responses:
        '200': {description: Limits, content: {application/json: {schema: {$ref: '#/components/schemas/IdleLimits'}}}}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: changeIdleLimits
      x-role: security-officer
      summary: Change the idle limits of sessions
      description: They hold for open sessions too, and never for tokens.
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/IdleLimits'}}}
      responses:
        '200': {description: Limits, content: {application/json: {schema: {$ref: '#/components/schemas/IdleLimits'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /tokens:
    get:
      operationId: listTokens
      x-role: security-officer
      summary: Tokens of programs
      responses:
        '200': {description: Tokens, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/Token'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createToken
      x-role: security-officer
      summary: 'Make a token for a program, which sends it as `Authorization: Bearer …`'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name, roles]
              properties:
                name: {type: string}
                roles: {type: array, items: {$ref: '#/components/schemas/Grant'}}
                days: {type: integer, minimum: 1, maximum: 3650, default: 90, description: A token that a token makes ends with that one at the latest}
            examples:
              monitoring: {value: {name: prometheus, roles: [viewer], days: 365}}
      responses:
        '201': {description: 'Made; this answer alone holds the token itself', content: {application/json: {schema: {$ref: '#/components/schemas/Token'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /tokens/{token}:
    parameters:
      - {name: token, in: path, required: true, schema: {type: string}, description: Its name}
    delete:
      operationId: deleteToken
      x-role: security-officer
      summary: Remove a token, and those that were made with it; they let nobody in any more
      responses:
        '204': {description: Removed}
        default: {$ref: '#/components/responses/Problem'}
  /audit:
    get:
      operationId: listAudit
      x-role: auditor
      summary: Who did what, newest first; also what was refused
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {name: actor, in: query, required: false, schema: {type: string}, description: 'Name of an account or token, or root'}
        - {name: outcome, in: query, required: false, schema: {$ref: '#/components/schemas/AuditOutcome'}}
        - {name: before, in: query, required: false, schema: {type: integer}, description: Only entries with a lower id}
        - {name: object, in: query, required: false, schema: {type: string}, description: 'Only entries about what has this id, name or display name, or had it. Also a deleted one'}
        - {$ref: '#/components/parameters/Since'}
        - {$ref: '#/components/parameters/Until'}
      responses:
        '200': {description: Entries, content: {application/json: {schema: {type: object, required: [items, next], properties: {items: {type: array, items: {$ref: '#/components/schemas/AuditEntry'}}, next: {type: [integer, 'null'], description: 'To be given as `before` for older ones; null: there are none'}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /audit/settings:
    get:
      operationId: getAuditSettings
      x-role: auditor
      summary: How long the audit is kept, and which syslog server gets a copy
      responses:
        '200': {description: Settings, content: {application/json: {schema: {$ref: '#/components/schemas/AuditSettings'}}}}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: changeAuditSettings
      x-role: auditor
      summary: Change them; a new syslog server is tried first, and then gets all entries that are kept
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                retentionDays: {type: integer, minimum: 184, maximum: 3660}
                syslog: {type: string, description: '`tls://HOST:PORT`, by default port 6514; empty: no copy'}
                authority: {type: string, description: 'PEM of who signed the certificate of the server; empty: the authorities of the machine'}
      responses:
        '200': {description: Settings, content: {application/json: {schema: {$ref: '#/components/schemas/AuditSettings'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /audit/verification:
    get:
      operationId: verifyAudit
      x-role: auditor
      summary: Whether an entry was changed or taken out
      description: Entries that were cut off at the end can be told only by who has written `last` and `lastHash` down before.
      responses:
        '200': {description: What was found, content: {application/json: {schema: {$ref: '#/components/schemas/AuditVerification'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /clusters:
    get:
      operationId: listClusters
      x-role: viewer
      x-scope: cluster
      summary: All clusters; `default` exists after the first start
      responses:
        '200': {description: Clusters, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/Cluster'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createCluster
      x-role: administrator
      summary: Add a cluster
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewCluster'}
            examples:
              fast: {value: {name: lab, lease: {profile: fast}}}
      responses:
        '201': {description: Added, content: {application/json: {schema: {$ref: '#/components/schemas/Cluster'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /default-cluster:
    get:
      operationId: getDefaultCluster
      x-role: viewer
      x-scope: cluster
      summary: The cluster that is meant where none is named
      description: Of those that the caller sees, it is the one called `default`, or else the only one. Else the refusal names them.
      responses:
        '200': {description: Its name and id, content: {application/json: {schema: {$ref: '#/components/schemas/Reference'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    get:
      operationId: getCluster
      x-role: viewer
      x-scope: cluster
      summary: One cluster with its settings
      responses:
        '200': {description: Cluster, content: {application/json: {schema: {$ref: '#/components/schemas/Cluster'}}}}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: updateCluster
      x-role: administrator
      x-scope: cluster
      summary: Change settings; refused as a whole when the lease inequality does not hold, naming the worst case
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ClusterChange'}
            examples:
              fast: {value: {lease: {profile: fast}}}
              custom: {value: {lease: {profile: custom, renewMillis: 1000, lossMillis: 5000, killMillis: 1000, watchdogMillis: 6000, inFlightMillis: 2000, expiryMillis: 15000, clockRateErrorPpm: 10000}}}
              withoutWatchdog: {value: {acceptWithoutWatchdog: true}}
      responses:
        '200': {description: Changed, content: {application/json: {schema: {$ref: '#/components/schemas/Cluster'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteCluster
      x-role: administrator
      summary: Remove an empty cluster with its settings
      description: The refusal names all that the cluster still has. The last cluster stays.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '204': {description: Removed}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/retirement:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    get:
      operationId: previewRetirement
      x-role: viewer
      summary: What retiring the cluster would move and remove, and all that blocks it
      parameters:
        - {name: to, in: query, required: true, description: Name or id of the target, schema: {type: string}}
        - {name: datastore, in: query, required: false, description: 'Name or id, in the target', schema: {type: string}}
        - {name: networks, in: query, required: false, description: 'FORMER=NEW, separated by commas', schema: {type: string}}
        - {name: discardMemory, in: query, required: false, schema: {type: boolean, default: false}}
        - {name: guest, in: query, required: false, schema: {type: string, enum: [auto, pause, restart], default: auto}}
        - {name: keepHosts, in: query, required: false, schema: {type: boolean, default: false}}
      responses:
        '200': {description: The preview, content: {application/json: {schema: {$ref: '#/components/schemas/Retirement'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/actions/retire:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    post:
      operationId: retireCluster
      x-role: administrator
      summary: Migrate all VMs, templates and ISOs to another cluster, and remove this one with its hosts and datastores
      description: Each running guest pauses or restarts once. It is refused while the preview has a blocker. See `docs/guides/change-cluster.md`.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [to]
              properties:
                to: {type: string, description: Name or id of the target}
                datastore: {type: string, description: 'Name or id, in the target. Default: the one with the most free space, for each migration'}
                networks: {type: array, items: {type: string}, description: 'FORMER=NEW for each network that has another name there'}
                discardMemory: {type: boolean, default: false, description: Snapshots with memory keep only their disks}
                guest: {type: string, enum: [auto, pause, restart], default: auto, description: 'What becomes of a running guest. `pause`: it goes on from its saved memory, or the migration is refused. `auto`: it pauses where that is possible and does no harm, and else restarts'}
                keepHosts: {type: boolean, default: false, description: 'Only empty it. The cluster stays with its hosts, datastores and switches'}
            examples:
              plain: {value: {to: gen2}}
      responses:
        '202': {description: 'Begun; follow `taskId`', content: {application/json: {schema: {$ref: '#/components/schemas/Retirement'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/actions/release-brake:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    post:
      operationId: releaseBrake
      x-role: administrator
      x-scope: cluster
      summary: Let forced power-off go on, once, although many hosts failed at a time (alarm `alarm-brake`)
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '202': {description: Released, content: {application/json: {schema: {$ref: '#/components/schemas/Cluster'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/cpu:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    get:
      operationId: getClusterCpu
      x-role: viewer
      x-scope: cluster
      summary: The CPU baseline, the CPU of each host, and the guests that must restart to get to another host
      responses:
        '200': {description: The CPUs, content: {application/json: {schema: {$ref: '#/components/schemas/ClusterCpu'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/actions/raise-cpu:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    post:
      operationId: raiseClusterCpu
      x-role: administrator
      x-scope: cluster
      summary: Set each vendor's CPU baseline to all that its hosts share
      description: Running guests keep their CPU until their next start. A host that is away counts with the CPU that it last told.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                allowLower: {type: boolean, default: false, description: Also when the baseline loses features by that}
                allVms: {type: boolean, default: false, description: Every VM gets the CPU model `auto` at its next start}
            examples:
              raise: {value: {allVms: true}}
      responses:
        '200': {description: The CPUs afterwards, content: {application/json: {schema: {$ref: '#/components/schemas/ClusterCpu'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/shutdown:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    get:
      operationId: getClusterShutdown
      x-role: viewer
      x-scope: cluster
      summary: How far the planned shutdown or start is
      responses:
        '200': {description: What is waited for, content: {application/json: {schema: {$ref: '#/components/schemas/ClusterShutdown'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/actions/shutdown:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    post:
      operationId: shutDownCluster
      x-role: administrator
      x-scope: cluster
      summary: Shut every VM down, so that all servers can be switched off
      description: Each VM starts again when its host has booted. Refused while HA is frozen, or a host with VMs does not report.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [confirm]
              properties:
                confirm: {type: string, description: The name of the cluster}
      responses:
        '202': {description: Begun, content: {application/json: {schema: {$ref: '#/components/schemas/ClusterShutdown'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/actions/start:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    post:
      operationId: startCluster
      x-role: administrator
      x-scope: cluster
      summary: End a planned shutdown
      description: Hosts that are off are switched on by their BMCs. Those that still run take their VMs again.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '202': {description: Begun, content: {application/json: {schema: {$ref: '#/components/schemas/ClusterShutdown'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /support-bundle/content:
    get:
      operationId: downloadSupportBundle
      x-role: administrator
      summary: Logs, versions, checks and events of all servers, as a ZIP file without secrets
      description: Its `missing.txt` names the hosts that did not answer. The audit records each download.
      responses:
        '200': {description: The bundle, content: {application/octet-stream: {schema: {type: string, format: binary}}}}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/actions/adopt:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    post:
      operationId: adoptRuns
      x-role: administrator
      x-scope: cluster
      summary: Bring a database that is older than what runs up to date (alarms `alarm-old-run` and `alarm-old-epoch`)
      description: >-
        The virtual machines that hosts report become what the database says; the others count as stopped and `unverified`. Nothing is started or ended, and HA stays paused.
        Refused, with the name, while a host does not report, an unknown host renews a lease, or something runs that cannot be adopted.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [cluster]
              properties:
                cluster: {type: string, description: 'The cluster''s name, typed again'}
                poweredOff: {type: array, items: {type: string}, description: Hosts that do not report and are certainly powered off}
                without: {type: array, items: {type: string}, description: Ids of hosts and virtual machines that the database does not know; they run on unprotected}
            examples:
              oneOff: {value: {cluster: default, poweredOff: [host3]}}
      responses:
        '200': {description: Adopted, content: {application/json: {schema: {$ref: '#/components/schemas/Cluster'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/policy:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    get:
      operationId: getClusterPolicy
      x-role: viewer
      x-scope: cluster
      summary: What is done with VMs when planes of their host fail, eight rows
      responses:
        '200': {description: Policy table, content: {application/json: {schema: {$ref: '#/components/schemas/Policy'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: putClusterPolicy
      x-role: administrator
      x-scope: cluster
      summary: Set the whole table; rows that are not named get their default
      description: A locked row, or an action that cannot be carried out in its row, is refused with the row and what it may have; then nothing is changed.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PolicyChange'}
            examples:
              default: {value: {actions: {}}}
      responses:
        '200': {description: Changed, content: {application/json: {schema: {$ref: '#/components/schemas/Policy'}}}}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: updateClusterPolicy
      x-role: administrator
      x-scope: cluster
      summary: Change the rows that are named; null gives a row its default
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PolicyChange'}
            examples:
              restartWhenUplinksFail: {value: {actions: {ok-ok-fault: migrate-or-restart}}}
      responses:
        '200': {description: Changed, content: {application/json: {schema: {$ref: '#/components/schemas/Policy'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/policy/preview:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    post:
      operationId: previewClusterPolicy
      x-role: viewer
      x-scope: cluster
      summary: What a PATCH with this body would change, and which VMs would be treated otherwise right now; changes nothing
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PolicyChange'}
            examples:
              restartWhenUplinksFail: {value: {actions: {ok-ok-fault: migrate-or-restart}}}
      responses:
        '200': {description: Preview, content: {application/json: {schema: {$ref: '#/components/schemas/PolicyPreview'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/host-work/preview:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    post:
      operationId: previewHostWork
      x-role: operator
      x-scope: cluster
      summary: Play maintenance, a reboot or a shutdown of hosts on a copy of the cluster, and say what becomes of their VMs
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [hosts, work], properties: {hosts: {type: array, items: {type: string}}, work: {type: string, enum: [maintenance, reboot, shutdown]}}}
            examples:
              usual: {value: {hosts: [host1], work: maintenance}}
      responses:
        '200': {description: Played, content: {application/json: {schema: {$ref: '#/components/schemas/HostWorkPreview'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/what-if/preview:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    post:
      operationId: playWhatIf
      x-role: viewer
      summary: Plays changes and then a failure on a copy of the present state; changes nothing
      description: Refused while a real failover or another play is under way.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/WhatIf'}
            examples:
              powerCut: {value: {hosts: [host1]}}
      responses:
        '200': {description: What would happen, content: {application/json: {schema: {$ref: '#/components/schemas/Prediction'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/balance:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    get:
      operationId: getBalance
      x-role: viewer
      x-scope: cluster
      summary: The load of each host, and live moves that would make it more even
      responses:
        '200': {description: Loads and recommendations, content: {application/json: {schema: {$ref: '#/components/schemas/Balance'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/actions/balance:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    post:
      operationId: applyRecommendation
      x-role: operator
      x-scope: cluster
      summary: Begin one recommended live move
      description: The gain, the rules and the reserve are checked again. Refused while another move is under way.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, additionalProperties: false, required: [vm, host], properties: {vm: {type: string}, host: {type: string}}}
            examples:
              move: {value: {vm: vm1, host: host2}}
      responses:
        '202': {description: The move has begun, content: {application/json: {schema: {$ref: '#/components/schemas/Vm'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/switches:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    get:
      operationId: listSwitches
      x-role: viewer
      x-scope: cluster
      summary: Distributed switches
      responses:
        '200': {description: Switches, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/Switch'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/switches/{switch}:
    parameters:
      - {$ref: '#/components/parameters/Cluster'}
      - {name: switch, in: path, required: true, schema: {type: string}, description: 'At most 11 letters, digits and dashes'}
    get:
      operationId: getSwitch
      x-role: viewer
      x-scope: cluster
      summary: One switch, with the uplinks of each host
      responses:
        '200': {description: Switch, content: {application/json: {schema: {$ref: '#/components/schemas/Switch'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: putSwitch
      x-role: administrator
      x-scope: cluster
      summary: Add a switch, or replace the one of this name
      description: |
        Every host that reports checks the definition first (`reject-switch-host`). After the answer the hosts get the switch one by one.
        A host that fails rolls back, and the rollout stops with `failure`. Send the definition again to go on.
      parameters: [{$ref: '#/components/parameters/OnlyNew'}, {$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SwitchDefinition'}
            example: {uplinks: [eno3, eno4], bond: lacp, portGroups: [{name: office, vlan: 20}]}
      responses:
        '202': {description: Stored, content: {application/json: {schema: {$ref: '#/components/schemas/Switch'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteSwitch
      x-role: administrator
      x-scope: cluster
      summary: Remove a switch that no VM uses
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '202': {description: It is listed until every host has taken it down, content: {application/json: {schema: {$ref: '#/components/schemas/Switch'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/host-networks:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    get:
      operationId: getHostNetworks
      x-role: viewer
      x-scope: cluster
      summary: The profile of the host networks, and what each host has
      responses:
        '200': {description: Host networks, content: {application/json: {schema: {$ref: '#/components/schemas/HostNetworks'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: putHostNetworks
      x-role: administrator
      x-scope: cluster
      summary: Store the profile, and bring it to the hosts
      description: |
        Every host checks it first. After the answer, each host that differs is emptied by live migration and tries the change.
        A host that fails rolls back, and the task stops with `failure`. Send the profile again to go on, or after a host has joined.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NetworkProfile'}
            example: {bond: lacp, networks: [{role: management, adapters: [eno1, eno2], vlan: 10, addresses: 10.0.0.0/24}]}
      responses:
        '202': {description: Stored, content: {application/json: {schema: {$ref: '#/components/schemas/HostNetworks'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/rules:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    get:
      operationId: listRules
      x-role: viewer
      x-scope: cluster
      summary: Placement rules and start dependencies
      responses:
        '200': {description: Rules, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/Rule'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/rules/{rule}:
    parameters:
      - {$ref: '#/components/parameters/Cluster'}
      - {name: rule, in: path, required: true, schema: {type: string}, description: Its name in the cluster}
    get:
      operationId: getRule
      x-role: viewer
      x-scope: cluster
      summary: One rule
      responses:
        '200': {description: Rule, content: {application/json: {schema: {$ref: '#/components/schemas/Rule'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: putRule
      x-role: operator
      x-scope: cluster
      summary: Add a rule, or replace the one of this name
      description: |
        Refused when strict rules could not all hold on the hosts of the cluster (`reject-rule-conflict` names the smallest set that cannot), when dependencies would form a cycle (`reject-dependency-cycle` names it), and when
        it names what does not exist. What cannot be decided in a bounded number of steps is accepted; if it does not hold, VMs wait with the rule as the reason.
      parameters: [{$ref: '#/components/parameters/OnlyNew'}, {$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RuleChange'}
            examples:
              apart: {value: {kind: apart, vms: [db1, db2]}}
              preferHosts: {value: {kind: vm-host, strict: false, vms: [db1], hosts: [{host: host1, priority: 10}, {host: host2}]}}
              dependsOn: {value: {kind: depends-on, vm: web1, dependsOn: [db1]}}
      responses:
        '200': {description: Stored, content: {application/json: {schema: {$ref: '#/components/schemas/Rule'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteRule
      x-role: operator
      x-scope: cluster
      summary: Remove a rule
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '204': {description: Removed}
        default: {$ref: '#/components/responses/Problem'}
  /hosts:
    get:
      operationId: listHosts
      x-role: viewer
      x-scope: cluster
      summary: Hosts with their planes, power and agent
      description: A search also finds hosts by their address.
      parameters:
        - {$ref: '#/components/parameters/InCluster'}
        - {$ref: '#/components/parameters/Search'}
        - {$ref: '#/components/parameters/PageSize'}
        - {$ref: '#/components/parameters/PageAfter'}
        - {$ref: '#/components/parameters/PageFrom'}
        - {name: overview, in: query, required: false, schema: {type: boolean}, description: 'Adds `sums`. With `from`, hosts that are not healthy come first'}
      responses:
        '200': {description: Hosts, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/Host'}}, sums: {$ref: '#/components/schemas/HostSums'}, total: {type: integer, description: On all pages}, next: {type: [string, 'null'], description: The parameter after of the next page}}}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createHost
      x-role: administrator
      summary: Add a host
      description: |
        With a BMC its power is read before anything is stored: a wrong password is refused with field `bmc.password`. A BMC that does not answer is accepted,
        with a warning event and the alarm `bmc-unreachable` (a host can be added while its BMC's network is being repaired, as in vSphere and oVirt; until it answers the lease is the proof that counts).
        After this, ask for the enrolment and start the agent with it.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewHost'}
            examples:
              lab:
                value:
                  name: host1
                  cluster: default
                  address: 10.77.1.11
                  bmc: {address: 10.77.1.111, username: admin, password: secret}
                  networks: [{name: business, bridge: vmbr0, uplinks: [b0]}]
              withoutBmc: {value: {name: host1, address: 10.77.1.11, networks: [{name: business, bridge: vmbr0, uplinks: [b0]}]}}
      responses:
        '201': {description: Added, content: {application/json: {schema: {$ref: '#/components/schemas/Host'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /hosts/{host}:
    parameters: [{$ref: '#/components/parameters/Host'}]
    get:
      operationId: getHost
      x-role: viewer
      x-scope: cluster
      summary: One host
      responses:
        '200': {description: Host, content: {application/json: {schema: {$ref: '#/components/schemas/Host'}}}}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: updateHost
      x-role: administrator
      summary: Change name, address, BMC or networks; `bmc` null removes it
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/HostChange'}
            examples:
              bmc: {value: {bmc: {address: 10.77.1.111, username: admin, password: secret}}}
      responses:
        '200': {description: Changed, content: {application/json: {schema: {$ref: '#/components/schemas/Host'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteHost
      x-role: administrator
      x-scope: cluster
      summary: Remove a host; refused while a VM is placed on it or a failover of it is under way
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '204': {description: Removed}
        default: {$ref: '#/components/responses/Problem'}
  /hosts/{host}/performance:
    parameters: [{$ref: '#/components/parameters/Host'}]
    get:
      operationId: getHostPerformance
      x-role: viewer
      x-scope: cluster
      summary: What the host has used of CPU, memory, disk and network, for up to a year
      parameters:
        - {name: period, in: query, required: false, description: '`live`: the last five minutes in steps of 3 s. The host is measured that often while somebody asks.', schema: {type: string, enum: [live, hour, day, week, month, year], default: hour}}
      responses:
        '200': {description: The history, content: {application/json: {schema: {$ref: '#/components/schemas/Performance'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /hosts/{host}/enrolment:
    parameters: [{$ref: '#/components/parameters/Host'}]
    post:
      operationId: enrolHost
      x-role: administrator
      summary: A new certificate for the host's agent, and all it needs to connect
      description: Answered only to programs on the management node itself, over its loopback. Not idempotent by key, for no private key is stored. Each call makes all older certificates of the host worthless.
      responses:
        '201':
          description: Bundle for agent.properties; the key is not kept by the manager
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Enrolment'}
        default: {$ref: '#/components/responses/Problem'}
  /hosts/{host}/actions/replace:
    parameters: [{$ref: '#/components/parameters/Host'}]
    post:
      operationId: replaceHost
      x-role: administrator
      summary: New hardware takes over the host's identity, lease slot and settings
      description: Refused while the former machine answers, renews a lease, or may still run a VM. The body names what differs on the new machine. Without `bmc`, the host has none. Enrol the host afterwards. Like the enrolment, it is answered only on the management node itself.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/HostChange'}
      responses:
        '200': {description: Host, content: {application/json: {schema: {$ref: '#/components/schemas/Host'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /hosts/{host}/actions/maintenance:
    parameters: [{$ref: '#/components/parameters/Host'}]
    post:
      operationId: setMaintenance
      x-role: operator
      x-scope: cluster
      summary: Put a host into maintenance, or let it back in
      description: Its VMs are moved away live, a few at a time; see `work` of the host. They come back when it ends. A host that a Ceph pool cannot spare is refused. With `drain` false they stay, and only no others come.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [enabled]
              properties:
                enabled: {type: boolean}
                drain: {type: boolean, default: true, description: Move its VMs away}
            examples:
              enter: {value: {enabled: true}}
      responses:
        '200': {description: Host, content: {application/json: {schema: {$ref: '#/components/schemas/Host'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /hosts/{host}/actions/shutdown:
    parameters: [{$ref: '#/components/parameters/Host'}]
    post:
      operationId: shutDownHost
      x-role: operator
      x-scope: cluster
      summary: Prepare an orderly shutdown or reboot of a host
      description: |
        Its VMs are treated by the cluster's `shutdownPolicy`: failover stops them and starts them elsewhere, freeze stops them until the host is back, migrate moves them away live and back
        afterwards; conditional migrates those that can, and is freeze for the others in a reboot and failover in a shutdown. The host takes no VMs until it has booted anew, or maintenance is set to off. It may be switched off when `work.empty` is
        true; nothing here switches it off. A host that a Ceph pool cannot spare is refused.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: false
        content:
          application/json:
            schema: {type: object, properties: {reboot: {type: boolean, default: false}}}
            examples:
              reboot: {value: {reboot: true}}
      responses:
        '200': {description: Host, content: {application/json: {schema: {$ref: '#/components/schemas/Host'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /hosts/{host}/actions/lift-hold:
    parameters: [{$ref: '#/components/parameters/Host'}]
    post:
      operationId: liftHold
      x-role: operator
      x-scope: cluster
      summary: Let a host that went and came back too often (alarm `alarm-flapping`) take VMs again like any other
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200': {description: Host, content: {application/json: {schema: {$ref: '#/components/schemas/Host'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /hosts/{host}/actions/change-cluster:
    parameters: [{$ref: '#/components/parameters/Host'}]
    post:
      operationId: changeHostCluster
      x-role: administrator
      summary: Give an empty, connected host to another cluster
      description: It keeps its id, certificate, BMC and bridges, and gets the shared datastores of that cluster.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [cluster]
              properties:
                cluster: {type: string, description: Name or id}
            examples:
              plain: {value: {cluster: gen2}}
      responses:
        '204': {description: It is in that cluster now}
        default: {$ref: '#/components/responses/Problem'}
  /hosts/{host}/actions/label-devices:
    parameters: [{$ref: '#/components/parameters/Host'}]
    post:
      operationId: labelDevices
      x-role: administrator
      x-scope: cluster
      summary: Give devices of a host a label that VMs can ask for, or remove their label
      description: It changes all of them or none. A device that a VM uses keeps its label.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/DeviceLabeling'}
            examples:
              functions: {value: {addresses: ['0000:01:10.0', '0000:01:10.2'], label: fast-net, vlan: 20}}
      responses:
        '200': {description: The devices of the host, content: {application/json: {schema: {$ref: '#/components/schemas/HostDeviceList'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /devices:
    get:
      operationId: listDevices
      x-role: viewer
      x-scope: cluster
      summary: The PCI and USB devices of hosts
      parameters:
        - {$ref: '#/components/parameters/InCluster'}
        - {name: host, in: query, required: false, schema: {type: string}, description: 'Only of this host, by name or id'}
      responses:
        '200': {description: Devices, content: {application/json: {schema: {$ref: '#/components/schemas/HostDeviceList'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /device-labels:
    get:
      operationId: listDeviceLabels
      x-role: viewer
      x-scope: group
      summary: The labels of devices that VMs can ask for
      parameters: [{$ref: '#/components/parameters/InCluster'}]
      responses:
        '200': {description: Labels, content: {application/json: {schema: {$ref: '#/components/schemas/DeviceLabelList'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /hosts/{host}/actions/power-on:
    parameters: [{$ref: '#/components/parameters/Host'}]
    post:
      operationId: powerHostOn
      x-role: operator
      x-scope: cluster
      summary: Switch a host on by its outlets and its BMC
      description: Refused while a VM is still placed on a host that does not report, because its proof may need the power to stay off.
      responses:
        '200': {description: The command was taken, content: {application/json: {schema: {$ref: '#/components/schemas/Host'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /hosts/{host}/qualify:
    parameters: [{$ref: '#/components/parameters/Host'}]
    get:
      operationId: getQualifyReport
      x-role: viewer
      x-scope: cluster
      summary: The report of the host's latest qualification; 404 if there was none
      responses:
        '200': {description: The report, content: {application/json: {schema: {$ref: '#/components/schemas/QualifyReport'}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: qualifyHost
      x-role: administrator
      summary: Measure an empty host in maintenance, and its storage
      description: |
        Begins a task. It measures the writes of the leases, the BMC's answer, the speed of a move, and a reservation's preemption.
        It resets the host or cuts its power only where the request says so. Each figure is stored at once, as `qualification` of the host.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                watchdog: {type: boolean, default: false, description: Let the watchdog reset the host}
                powerOff: {type: boolean, default: false, description: 'Switch the host off, and on again'}
            examples:
              harmless: {value: {watchdog: false, powerOff: false}}
      responses:
        '202': {description: Begun, content: {application/json: {schema: {$ref: '#/components/schemas/Host'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /hosts/{host}/confirm-isolation:
    parameters: [{$ref: '#/components/parameters/Host'}]
    post:
      operationId: confirmIsolation
      x-role: administrator
      x-scope: cluster
      summary: A person states that the host runs nothing and writes nowhere (proof OperatorConfirmed)
      description: |
        Only while a failover of this host waits for a proof. The host's name is repeated on purpose; reason and caller go into the timeline.
        Refused with 409 while anything speaks for the host's life: it renews a lease, another host gets answers from it, or nobody can see its lease. `detail` says what.
        Where nobody can see its lease on some datastores only, the VMs with disks there go on waiting, and the timeline says so.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [host, reason]
              properties:
                host: {type: string, description: 'The host''s name, typed again'}
                reason: {type: string, minLength: 5}
                operator: {type: string}
            examples:
              pulled: {value: {host: host1, reason: 'Unplugged by hand in rack 4, both feeds', operator: alice}}
      responses:
        '200': {description: The open failover of the host, content: {application/json: {schema: {$ref: '#/components/schemas/Failover'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /datastores:
    get:
      operationId: listDatastores
      x-role: viewer
      x-scope: cluster
      summary: Datastores and how each host reaches them
      parameters: [{$ref: '#/components/parameters/InCluster'}]
      responses:
        '200': {description: Datastores, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/Datastore'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createDatastore
      x-role: administrator
      summary: Add a datastore after proving that it is shared
      description: |
        One connected host lays out the lease area and writes a token; every other connected host must read the same token.
        Otherwise it is refused, naming the hosts that do not see it, and nothing is added. Needs at least one connected host.
        A storage that is not blank is refused as datastore-foreign, datastore-alive or datastore-still, and nothing is written there.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewDatastore'}
            examples:
              iscsi: {value: {name: san, cluster: default, iscsi: {portal: '10.77.2.2:3260', target: 'iqn.2026-11.io.holdfast.lab:san', leaseLun: 1}}}
              sharedPath: {value: {name: shared, cluster: default, sharedPath: {path: /srv/shared}}}
      responses:
        '201': {description: Added, content: {application/json: {schema: {$ref: '#/components/schemas/Datastore'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /datastore-imports:
    post:
      operationId: importDatastore
      x-role: administrator
      summary: Take over a datastore of a lost cluster, with its volumes and VMs
      description: |
        Watches the leases there for their expiry, and refuses (datastore-alive) when one is renewed. Where that takes longer than
        a request may, it is refused as datastore-watched, and a later request goes on. The datastore keeps its id.
        Without a location, `name` is a datastore of the cluster, and the VMs and volumes that the cluster lacks are taken from it.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              allOf:
                - {$ref: '#/components/schemas/NewDatastore'}
                - type: object
                  required: [formerHostsOff]
                  properties:
                    formerHostsOff: {type: boolean, description: 'Must be true: every former host is off, or has joined anew'}
                    start: {type: boolean, description: 'Start the VMs that ran. Default: false'}
            examples:
              sharedPath: {value: {name: shared, sharedPath: {path: /srv/shared}, formerHostsOff: true, start: true}}
      responses:
        '200': {description: Imported, content: {application/json: {schema: {$ref: '#/components/schemas/DatastoreImport'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /datastores/{datastore}:
    parameters: [{$ref: '#/components/parameters/Datastore'}]
    get:
      operationId: getDatastore
      x-role: viewer
      x-scope: cluster
      summary: One datastore
      responses:
        '200': {description: Datastore, content: {application/json: {schema: {$ref: '#/components/schemas/Datastore'}}}}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: changeDatastore
      x-role: administrator
      x-scope: cluster
      summary: Change the address, the login, Ceph's monitors, the version of NFS, or the wait for writes in flight
      description: Every host tries a new address or login first. A new address needs the datastore's VMs stopped. Running VMs keep the login with which they were started.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/DatastoreChange'}
            examples:
              wait: {value: {inFlightMillis: 2000}}
      responses:
        '200': {description: Changed, content: {application/json: {schema: {$ref: '#/components/schemas/Datastore'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteDatastore
      x-role: administrator
      x-scope: cluster
      summary: Remove a datastore; refused while a VM has a disk on it
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '204': {description: Removed}
        default: {$ref: '#/components/responses/Problem'}
  /datastores/{datastore}/evacuation:
    parameters: [{$ref: '#/components/parameters/Datastore'}]
    get:
      operationId: previewEvacuation
      x-role: viewer
      x-scope: cluster
      summary: What an evacuation would move, all that stands in its way, and the room that it needs
      parameters:
        - {name: to, in: query, required: true, schema: {type: string}, description: Name or id of the target datastore}
        - {name: discardMemory, in: query, required: false, schema: {type: boolean}, description: As in the request}
      responses:
        '200': {description: Preview, content: {application/json: {schema: {$ref: '#/components/schemas/Evacuation'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /datastores/{datastore}/actions/evacuate:
    parameters: [{$ref: '#/components/parameters/Datastore'}]
    post:
      operationId: evacuateDatastore
      x-role: administrator
      x-scope: cluster
      summary: Move all disks, snapshots, templates, ISOs and replicas to another datastore
      description: One task, which any leader goes on with. It deletes each old copy once the new one is whole, and waits for what is blocked. Meanwhile the datastore takes no new volumes.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [to]
              properties:
                to: {type: string, description: Name or id of the target datastore}
                parallel: {type: integer, minimum: 1, maximum: 16, default: 2, description: So many volumes are copied at once}
                discardMemory: {type: boolean, default: false, description: 'Lets snapshots lose their saved memory, which a SAN and Ceph cannot hold'}
      responses:
        '202': {description: 'Begun; follow `taskId`', content: {application/json: {schema: {$ref: '#/components/schemas/Evacuation'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /datastores/{datastore}/actions/forget:
    parameters: [{$ref: '#/components/parameters/Datastore'}]
    post:
      operationId: forgetDatastore
      x-role: administrator
      x-scope: cluster
      summary: Forget a datastore that is lost for good, with its volumes and the VMs that write there
      description: Nothing on any storage is deleted. Other VMs lose their discs and read-only disks there. Refused while a guest may use it.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                confirm: {type: string, description: 'The name of the datastore. Without it, the refusal says what would go'}
      responses:
        '200': {description: Forgotten, content: {application/json: {schema: {$ref: '#/components/schemas/ForgottenDatastore'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /volumes:
    get:
      operationId: listVolumes
      x-role: viewer
      x-scope: folder
      summary: Volumes that the platform made, and images to install from
      parameters:
        - {$ref: '#/components/parameters/InCluster'}
        - {$ref: '#/components/parameters/Search'}
        - {$ref: '#/components/parameters/PageSize'}
        - {$ref: '#/components/parameters/PageAfter'}
        - {$ref: '#/components/parameters/PageFrom'}
        - {name: image, in: query, required: false, schema: {type: boolean}, description: 'Only images, or none'}
        - {name: template, in: query, required: false, schema: {type: boolean}, description: 'Only templates, or none'}
        - {name: datastore, in: query, required: false, schema: {type: string}, description: Only those of this datastore}
        - {name: vm, in: query, required: false, schema: {type: string}, description: Only the disks and discs of this VM}
        - {name: usage, in: query, required: false, schema: {type: boolean}, description: 'Has hosts measure `usedBytes`, and waits up to 3 s for that'}
      responses:
        '200': {description: Volumes, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/Volume'}}, total: {type: integer, description: On all pages}, next: {type: [string, 'null'], description: The parameter after of the next page}}}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createVolume
      x-role: operator
      x-scope: cluster
      summary: Make a volume on a shared directory, empty, or to be filled
      description: With `upload` (and for an image always) the volume stays in stage `creating` until its content has been sent.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewVolume'}
            examples:
              disk: {value: {datastore: store, name: web1-data, sizeBytes: 21474836480}}
              image: {value: {datastore: store, name: debian.iso, sizeBytes: 702545920, image: true}}
      responses:
        '201': {description: Made, content: {application/json: {schema: {$ref: '#/components/schemas/Volume'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /volumes/{volume}:
    parameters: [{$ref: '#/components/parameters/Volume'}]
    get:
      operationId: getVolume
      x-role: viewer
      x-scope: folder
      summary: One volume
      responses:
        '200': {description: Volume, content: {application/json: {schema: {$ref: '#/components/schemas/Volume'}}}}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: changeVolume
      x-role: operator
      x-scope: cluster
      summary: Change the display name of a volume or image
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/VolumeChange'}
            examples:
              name: {value: {displayName: Debian 13 installer}}
      responses:
        '200': {description: Changed, content: {application/json: {schema: {$ref: '#/components/schemas/Volume'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteVolume
      x-role: operator
      x-scope: cluster
      summary: Delete a volume with what it holds; refused while a VM has it
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}, {name: exact, in: query, required: false, schema: {type: boolean}, description: 'Without it, the name of a moved volume deletes its old copy first, and so does its id while a VM has it'}]
      responses:
        '202': {description: 'A host is still removing it, and it goes by itself', content: {application/json: {schema: {$ref: '#/components/schemas/Volume'}}}}
        '204': {description: Deleted}
        default: {$ref: '#/components/responses/Problem'}
  /volumes/{volume}/actions/move:
    parameters: [{$ref: '#/components/parameters/Volume'}]
    post:
      operationId: moveVolume
      x-role: operator
      x-scope: cluster
      summary: Migrate a template, an ISO, a shared disk or a detached volume to another datastore
      description: It keeps its id and its name. A template takes all its disks along, and drives get an ISO from its new place. The old copy of a template or an ISO is deleted; any other stays as NAME-old. The disk of one VM moves by `POST /volumes` with `replaces`.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [datastore]
              properties:
                datastore: {type: string}
                discardMemory: {type: boolean, default: false, description: 'Lets snapshots lose their saved memory, which a SAN and Ceph cannot hold'}
      responses:
        '202': {description: 'Begun; follow `taskId`', content: {application/json: {schema: {$ref: '#/components/schemas/Volume'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /volumes/{volume}/actions/delete-snapshots:
    parameters: [{$ref: '#/components/parameters/Volume'}]
    post:
      operationId: deleteLeftoverSnapshots
      x-role: operator
      x-scope: cluster
      summary: Delete snapshots that a deleted VM has left in a volume
      description: Each volume that holds one of them is copied without them within its datastore, also under a running guest. The copy takes its id and its name, and the original is deleted.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [snapshots]
              properties:
                snapshots: {type: array, minItems: 1, items: {type: string}, description: 'From the volume''s `leftoverSnapshots`'}
      responses:
        '202': {description: 'Begun; follow `taskId`', content: {application/json: {schema: {$ref: '#/components/schemas/Volume'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /volumes/{volume}/actions/change-cluster:
    parameters: [{$ref: '#/components/parameters/Volume'}]
    post:
      operationId: changeTemplateCluster
      x-role: administrator
      summary: Migrate a template with all its disks to another cluster
      description: It keeps its id, its name and its description. The former volumes are deleted. See `docs/guides/change-cluster.md`.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [cluster]
              properties:
                cluster: {type: string, description: Name or id}
                datastore: {type: string, description: 'Name or id, in that cluster. Default: the one with the most free space'}
                networks: {type: array, items: {type: string}, description: 'FORMER=NEW for each network that has another name there'}
            examples:
              plain: {value: {cluster: gen2}}
      responses:
        '202': {description: 'Begun; follow `taskId`', content: {application/json: {schema: {type: object, required: [taskId], properties: {taskId: {type: string}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /volumes/{volume}/actions/resize:
    parameters: [{$ref: '#/components/parameters/Volume'}]
    post:
      operationId: resizeVolume
      x-role: operator
      x-scope: folder
      summary: Make a QCOW2 or Ceph disk larger, also while its VM runs
      description: It never becomes smaller. The size is stored after the VM's host has made the disk larger. Where its VM is off, the file grows at the next start.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [sizeBytes], properties: {sizeBytes: {type: integer}}}
            examples:
              more: {value: {sizeBytes: 107374182400}}
      responses:
        '200': {description: Larger, content: {application/json: {schema: {$ref: '#/components/schemas/Volume'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /volumes/{volume}/content:
    parameters: [{$ref: '#/components/parameters/Volume'}]
    get:
      operationId: downloadVolume
      x-role: operator
      x-scope: cluster
      summary: Fetch a volume as it is stored, with the snapshots in its file
      description: Refused while a VM that writes to it runs. If that VM starts meanwhile, the answer ends before its Content-Length. The audit records each download. A request whose Accept-Encoding is `holdfast-sparse` gets the content without its zeros, and its length in the header Decoded-Length.
      responses:
        '200': {description: The content, content: {application/octet-stream: {schema: {type: string, format: binary}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: uploadVolume
      x-role: operator
      x-scope: cluster
      summary: Send what a volume is to hold, once
      description: The body is the file itself; Content-Length is needed. When it breaks off without `offset`, nothing is left on the datastore, and it can be sent again. A disk that is cut off, or needs another file, is refused, and so is a file that is no disk. A file that is packed with gzip, xz, bzip2 or zstd is unpacked, and so is a tar file with one disk. A body whose Content-Encoding is `holdfast-sparse` leaves the zeros out, and gives the file's length in the header Decoded-Length. It consists of pieces of at most 65536 bytes. Each begins with a big-endian 32-bit number n, which is followed by n bytes, or stands for -n zeros if it is negative.
      parameters:
        - {name: checksum, in: query, required: false, schema: {type: string}, description: 'The SHA-1, SHA-256 or SHA-512 that the file must have, in hexadecimal digits'}
        - {name: format, in: query, required: false, schema: {type: string, enum: [raw, split-vmdk, chain, vma, xva]}, description: '`raw`: the guest sees just these bytes. `split-vmdk`: they are sparse extents, one after the other. `chain`: a base disk and its QCOW2 or VHDX overlays, oldest first. `vma`, `xva`: a backup of Proxmox or an export of XCP-ng. Default: the first bytes tell'}
        - {name: member, in: query, required: false, schema: {type: string}, description: 'Which disk of a `vma` or an `xva`, such as `drive-scsi0` or `Ref:7`'}
        - {name: memberBytes, in: query, required: false, schema: {type: integer, format: int64}, description: The size of that disk}
        - {name: pieces, in: query, required: false, schema: {type: string}, description: 'Lengths of the files that the body joins, such as `3x2048,512`'}
        - {name: offset, in: query, required: false, schema: {type: integer, format: int64}, description: 'Makes it resumable. 0 at first; after a break, what `resume-upload` says. The body is then the rest of the file, and all else in the query stays the same. 0 is refused once a host holds a part'}
        - {name: piecesChecksum, in: query, required: false, schema: {type: string}, description: 'The checksum of the binary checksums of the pieces, one after the other, all by one algorithm'}
      requestBody:
        required: true
        content: {application/octet-stream: {schema: {type: string, format: binary}}}
      responses:
        '200': {description: 'Received and ready; compare `sha256`', content: {application/json: {schema: {$ref: '#/components/schemas/Volume'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /volumes/{volume}/actions/resume-upload:
    parameters: [{$ref: '#/components/parameters/Volume'}]
    post:
      operationId: resumeUpload
      x-role: operator
      x-scope: cluster
      summary: Where an upload with `offset` goes on that has broken off
      description: A host keeps what has come for 30 minutes, also over a change of leader. An upload that still flows is broken off. The volume's `sizeBytes` must be the length of the file.
      responses:
        '200': {description: Found, content: {application/json: {schema: {type: object, required: [offset], properties: {offset: {type: integer, format: int64, description: '0: it begins anew'}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/deletion:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    get:
      operationId: previewVmDeletion
      x-role: operator
      x-scope: folder
      summary: What a deletion with `disks=true` would delete, and what it would leave
      responses:
        '200': {description: Found, content: {application/json: {schema: {$ref: '#/components/schemas/VmDeletion'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/ova:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    get:
      operationId: previewExport
      x-role: operator
      x-scope: cluster
      summary: What the OVA of a VM would leave behind
      responses:
        '200':
          description: One sentence for each kind of thing
          content:
            application/json:
              schema:
                type: object
                required: [notes]
                properties:
                  notes: {type: array, items: {$ref: '#/components/schemas/Text'}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/ova/content:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    get:
      operationId: exportVm
      x-role: operator
      x-scope: cluster
      summary: Fetch a VM that is off as an OVA
      description: >-
        The disks are compressed. Their host first finds their lengths, and meanwhile only one byte comes every 20 s.
        If the VM starts meanwhile, the connection is cut. The audit records each export.
      parameters:
        - {name: decrypt, in: query, schema: {type: boolean}, description: 'Needed for an encrypted VM, because the OVA is not encrypted'}
        - {name: withTpm, in: query, schema: {type: boolean}, description: 'The keys in the TPM go along, and whoever has the file can read them. For administrators of the cluster'}
      responses:
        '200': {description: The OVA, content: {application/x-tar: {schema: {type: string, format: binary}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/disk-exports:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    post:
      operationId: openDiskExport
      x-role: operator
      summary: Serve one instant of a running VM's disks over NBD with TLS, with the blocks that have changed
      description: For other backup products. Trust what was read only after `close` has succeeded.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [client]
              properties:
                client: {type: string, description: A name for the product. Each has its own checkpoints}
                since: {type: string, description: The last `checkpoint` that this client has read}
                decrypt: {type: boolean, description: 'Must be true for an encrypted VM: the client gets plain data'}
      responses:
        '201': {description: Served, content: {application/json: {schema: {$ref: '#/components/schemas/DiskExport'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/disk-exports/{checkpoint}/actions/close:
    parameters: [{$ref: '#/components/parameters/Vm'}, {name: checkpoint, in: path, required: true, schema: {type: string}}]
    post:
      operationId: closeDiskExport
      x-role: operator
      summary: End an export. Refused unless every read has seen its one instant
      responses:
        '204': {description: Closed}
        default: {$ref: '#/components/responses/Problem'}
  /vsphere/vms/preview:
    post:
      operationId: listVsphereVms
      x-role: administrator
      summary: VMs of a vCenter or an ESXi host
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [url, user, password]
              properties:
                url: {type: string, description: 'HTTPS address of the vCenter or ESXi host'}
                user: {type: string}
                password: {type: string, description: Never stored}
                thumbprint: {type: string, description: SHA-256 of a certificate that the management node does not trust}
                startAtOnce: {type: boolean, description: That one may run}
                estimate: {type: boolean, description: 'Time the link for some seconds, and tell how long the copy of that one takes'}
                vm: {type: string, description: 'Only this one, with its networks. Refused if it cannot be imported'}
                mayRun: {type: boolean, description: 'That one may still run without `startAtOnce`. A note then says so'}
                datastore: {type: string, description: 'Also check that one as `importVm` would, with this field and the following'}
                cluster: {type: string}
                name: {type: string}
                folder: {type: string}
                networks: {type: array, items: {type: string}}
                diskBus: {$ref: '#/components/schemas/DiskBus'}
                nicModel: {$ref: '#/components/schemas/NicModel'}
                installDrivers: {type: boolean}
                encrypted: {type: boolean, description: 'The VM is encrypted here. Not with drivers'}
                virtioWin: {$ref: '#/components/schemas/VirtioWin'}
      responses:
        '200': {description: Found, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/VsphereVm'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vsphere/rules/preview:
    post:
      operationId: previewVsphereRules
      x-role: administrator
      summary: What the HA settings and DRS rules of a vSphere cluster become here
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [url, user, password]
              properties:
                url: {type: string, description: 'HTTPS address of the vCenter or ESXi host'}
                user: {type: string}
                password: {type: string, description: Never stored}
                thumbprint: {type: string, description: SHA-256 of a certificate that the management node does not trust}
                cluster: {type: string}
                from: {type: string, description: 'The cluster in vSphere, if it has several'}
                names: {type: array, description: VMs and hosts with another name here, items: {type: object, required: [there, here], properties: {there: {type: string}, here: {type: string}}}}
      responses:
        '200': {description: Found, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/VsphereSetting'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /imports:
    get:
      operationId: listImports
      x-role: administrator
      summary: The latest import under each name
      responses:
        '200': {description: Found, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/Import'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: importVm
      x-role: administrator
      summary: Copy a powered-off VM from a vCenter or an ESXi host, or start one here at once
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [url, user, password, vm, datastore]
              properties:
                url: {type: string, description: 'HTTPS address of the vCenter or ESXi host'}
                user: {type: string}
                password: {type: string, description: Kept sealed until the import has ended}
                thumbprint: {type: string, description: SHA-256 of a certificate that the management node does not trust}
                vm: {type: string, description: Name or id in vSphere}
                startAtOnce: {type: boolean, description: 'Shuts the original down, starts the VM here, and copies its disks behind the guest'}
                diskBus: {$ref: '#/components/schemas/DiskBus'}
                nicModel: {$ref: '#/components/schemas/NicModel'}
                name: {type: string, description: 'Default: as in vSphere. A name there that cannot be one here becomes the display name.'}
                folder: {type: string, description: Id or path}
                cluster: {type: string}
                datastore: {type: string}
                networks: {type: array, items: {type: string}, description: 'One for each card. Default: networks of the same names'}
                installDrivers: {type: boolean, description: A host puts virtio drivers into the guest with virt-v2v}
                encrypted: {type: boolean, description: 'The VM is encrypted here. Not with drivers'}
                virtioWin: {$ref: '#/components/schemas/VirtioWin'}
      responses:
        '202': {description: Accepted, content: {application/json: {schema: {$ref: '#/components/schemas/Import'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /imports/uploaded:
    post:
      operationId: importUploadedVm
      x-role: administrator
      summary: Make a VM of uploaded disks, and put virtio drivers into it
      description: >-
        Each disk names a volume that was uploaded. The import takes these volumes over. It deletes them when the VM has
        converted copies, and when it is cancelled or fails. If only virt-v2v fails, the VM gets them as they are.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/UploadedVm'}
      responses:
        '202': {description: Accepted, content: {application/json: {schema: {$ref: '#/components/schemas/Import'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /imports/files/preview:
    post:
      operationId: previewAppliance
      x-role: operator
      x-scope: cluster
      summary: What the files of another platform's VM, or a disk, would become
      description: >-
        The files stay with the caller. While the answer has `wanted`, read these stretches, add them to `parts`, and ask
        again. The body may have 8 MiB; those above 64 KiB take turns, and get 429 after 10 s of waiting.
        Then check each VM with `/vms/preview`, upload its disks, and add it.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [files]
              properties:
                cluster: {type: string}
                files: {type: array, items: {type: string}, description: 'Names of the files that were chosen. The manager picks the one that describes the others'}
                datastore: {type: string, description: 'Instead of `cluster`: where the disks will go'}
                diskOnly: {type: boolean, description: 'The file is to become a volume or an image, not a VM. The answer has one VM with that disk'}
                neighbours: {type: array, items: {type: string}, description: 'Names of other files in their folder. A disk is refused if one of them is a snapshot of it'}
                size: {type: string, description: 'Id of one of `sizes`; default: what the appliance proposes'}
                parts: {type: array, items: {$ref: '#/components/schemas/FilePart'}}
      responses:
        '200': {description: 'The VMs, or what must be read first', content: {application/json: {schema: {$ref: '#/components/schemas/Appliance'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /imports/drivers/preview:
    post:
      operationId: previewDrivers
      x-role: administrator
      summary: A host that can install drivers on this datastore. Refused if there is none
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [datastore]
              properties:
                cluster: {type: string}
                datastore: {type: string}
                virtioWin: {$ref: '#/components/schemas/VirtioWin'}
      responses:
        '200': {description: Found, content: {application/json: {schema: {type: object, required: [host], properties: {host: {type: string}, warnings: {type: array, items: {$ref: '#/components/schemas/Text'}, description: It lacks what Windows needs}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /imports/{import}:
    parameters: [{name: import, in: path, required: true, schema: {type: string}, description: Name of the new VM}]
    get:
      operationId: showImport
      x-role: administrator
      summary: Progress of an import
      responses:
        '200': {description: Found, content: {application/json: {schema: {$ref: '#/components/schemas/Import'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /waves:
    get:
      operationId: listWaves
      x-role: administrator
      summary: Plans for VMs that leave vSphere together
      responses:
        '200': {description: Found, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/Wave'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /waves/{wave}:
    parameters: [{name: wave, in: path, required: true, schema: {type: string}}]
    get:
      operationId: showWave
      x-role: administrator
      summary: A wave with its report
      responses:
        '200': {description: Found, content: {application/json: {schema: {$ref: '#/components/schemas/Wave'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: setWave
      x-role: administrator
      summary: Plan a wave, or replace its plan
      parameters: [{$ref: '#/components/parameters/OnlyNew'}]
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewWave'}}}
      responses:
        '200': {description: Stored, content: {application/json: {schema: {$ref: '#/components/schemas/Wave'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteWave
      x-role: administrator
      summary: Forget a wave that is planned or done. Its VMs stay
      responses:
        '204': {description: Deleted}
        default: {$ref: '#/components/responses/Problem'}
  /waves/{wave}/preview:
    parameters: [{name: wave, in: path, required: true, schema: {type: string}}]
    post:
      operationId: checkWave
      x-role: administrator
      summary: What speaks against the cut-over
      responses:
        '200': {description: Checked, content: {application/json: {schema: {$ref: '#/components/schemas/WaveCheck'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /waves/{wave}/actions/test:
    parameters: [{name: wave, in: path, required: true, schema: {type: string}}]
    post:
      operationId: testWave
      x-role: administrator
      summary: Boot copies of the VMs in the test network
      description: An original that runs gets a snapshot in vSphere, until its copy is whole or the test is ended.
      responses:
        '202': {description: Accepted, content: {application/json: {schema: {$ref: '#/components/schemas/Wave'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /waves/{wave}/actions/end-test:
    parameters: [{name: wave, in: path, required: true, schema: {type: string}}]
    post:
      operationId: endWaveTest
      x-role: administrator
      summary: Power the copies off, and delete them
      responses:
        '202': {description: Accepted, content: {application/json: {schema: {$ref: '#/components/schemas/Wave'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /waves/{wave}/actions/cut-over:
    parameters: [{name: wave, in: path, required: true, schema: {type: string}}]
    post:
      operationId: cutOverWave
      x-role: administrator
      summary: Shut the originals down, and start the VMs here
      description: No VM starts before all have come. If one fails before that, the originals are powered on again.
      responses:
        '202': {description: Accepted, content: {application/json: {schema: {$ref: '#/components/schemas/Wave'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /waves/{wave}/actions/cancel:
    parameters: [{name: wave, in: path, required: true, schema: {type: string}}]
    post:
      operationId: cancelWave
      x-role: administrator
      summary: Give a cut-over up before its first start, and power the originals on again
      responses:
        '202': {description: Accepted, content: {application/json: {schema: {$ref: '#/components/schemas/Wave'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /imports/{import}/actions/resume:
    parameters: [{name: import, in: path, required: true, schema: {type: string}, description: Name of the new VM}]
    post:
      operationId: resumeImport
      x-role: administrator
      summary: Give an import from vSphere another login, or have it go on although its original was started
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                url: {type: string, description: With `user` and `password`}
                user: {type: string}
                password: {type: string}
                thumbprint: {type: string}
                unchanged: {type: boolean, description: 'You vouch that the disks of the original are as they were. If they are not, the copy is corrupt'}
      responses:
        '202': {description: Accepted, content: {application/json: {schema: {$ref: '#/components/schemas/Import'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /imports/{import}/actions/cancel:
    parameters: [{name: import, in: path, required: true, schema: {type: string}, description: Name of the new VM}]
    post:
      operationId: cancelImport
      x-role: administrator
      summary: Give a running import up, and delete its volumes
      responses:
        '202': {description: Accepted, content: {application/json: {schema: {$ref: '#/components/schemas/Import'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /operating-systems:
    get:
      operationId: listOperatingSystems
      x-role: viewer
      x-scope: group
      summary: Operating systems of osinfo-db, with the hardware that suits each
      responses:
        '200': {description: Operating systems, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/OperatingSystem'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /search:
    get:
      operationId: search
      x-role: viewer
      x-scope: group
      summary: Everything that the caller sees and that matches a text, the best first
      description: Case is ignored. A MAC address may have colons, dashes, dots or no separators. A large manager that is behind with the hosts' reports answers 503.
      parameters:
        - {name: q, in: query, required: false, schema: {type: string, maxLength: 200}, description: 'Part of a name, display name, tag, address, MAC address or note. Without it nothing is found'}
        - {$ref: '#/components/parameters/InCluster'}
        - {$ref: '#/components/parameters/Limit'}
      responses:
        '200': {description: What was found, content: {application/json: {schema: {$ref: '#/components/schemas/SearchResults'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /folders:
    get:
      operationId: listFolders
      x-role: viewer
      x-scope: group
      summary: The folders that the caller sees, ordered by path
      parameters: [{$ref: '#/components/parameters/InCluster'}]
      responses:
        '200': {description: Folders, content: {application/json: {schema: {$ref: '#/components/schemas/FolderList'}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createFolder
      x-role: operator
      x-scope: folder
      summary: Add a folder of VMs
      description: The role must hold on its parent. A quota needs an administrator.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewFolder'}
            examples:
              top: {value: {name: Web shop, quota: {vms: 20, memoryBytes: 68719476736}}}
      responses:
        '201': {description: Added, content: {application/json: {schema: {$ref: '#/components/schemas/Folder'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /folders/{folder}:
    parameters: [{name: folder, in: path, required: true, schema: {type: string}, description: 'Id, or the name of a folder at the top'}]
    get:
      operationId: getFolder
      x-role: viewer
      x-scope: folder
      summary: One folder, with the datastores and networks that its VMs can have
      responses:
        '200': {description: Folder, content: {application/json: {schema: {$ref: '#/components/schemas/Folder'}}}}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: changeFolder
      x-role: operator
      x-scope: folder
      summary: Rename or move a folder, or change its quota
      description: The role must hold on its parent, and on the new one. A quota needs an administrator.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/FolderChange'}
            examples:
              quota: {value: {quota: {cpuCores: 64, vms: null}}}
      responses:
        '200': {description: Changed, content: {application/json: {schema: {$ref: '#/components/schemas/Folder'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteFolder
      x-role: operator
      x-scope: folder
      summary: Delete an empty folder
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '204': {description: Deleted}
        default: {$ref: '#/components/responses/Problem'}
  /vms:
    get:
      operationId: listVms
      x-role: viewer
      x-scope: group
      summary: VMs with placement and recovery
      parameters:
        - {$ref: '#/components/parameters/InCluster'}
        - {name: host, in: query, required: false, schema: {type: string}, description: Only VMs placed on this host}
        - {name: state, in: query, required: false, schema: {type: string}, description: Only VMs in this state; `away` is any state but `running` and `stopped`; `suspended` is `stopped` with saved memory}
        - {name: tag, in: query, required: false, schema: {type: string}, description: Only VMs with this tag}
        - {name: template, in: query, required: false, schema: {type: string}, description: 'Only VMs that were deployed from the template with this name or id, also if it is gone'}
        - {name: folder, in: query, required: false, schema: {type: string}, description: 'Only VMs directly in this folder (id or path); `/`: those in no folder that the caller sees'}
        - {name: subfolders, in: query, required: false, schema: {type: boolean}, description: 'With `folder`: also those in its subfolders'}
        - {name: datastore, in: query, required: false, schema: {type: string}, description: Only VMs with a disk there}
        - {name: network, in: query, required: false, schema: {type: string}, description: Only VMs with a card in this network}
        - {$ref: '#/components/parameters/Search'}
        - {$ref: '#/components/parameters/PageSize'}
        - {$ref: '#/components/parameters/PageAfter'}
        - {$ref: '#/components/parameters/PageFrom'}
      responses:
        '200': {description: VMs, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/Vm'}}, total: {type: integer, description: On all pages}, next: {type: [string, 'null'], description: The parameter after of the next page}}}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createVm
      x-role: operator
      x-scope: folder
      summary: Add a VM, stopped, with new volumes or with ones that exist
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewVm'}
            examples:
              install:
                value:
                  name: web1
                  cpuCores: 2
                  memoryBytes: 2147483648
                  disks: [{datastore: store, sizeBytes: 21474836480}]
                  nics: [{network: business}]
                  hardware: {firmware: uefi, disc: {datastore: store, volume: debian.iso}}
              lab:
                value:
                  name: vm1
                  cluster: default
                  cpuCores: 1
                  memoryBytes: 100663296
                  disks: [{datastore: san, volume: '11', sizeBytes: 67108864}]
                  nics: [{network: business, mac: '52:54:00:77:00:01'}]
                  boot: {kernel: /srv/guest/vmlinuz, initrd: /srv/guest/initrd, commandLine: 'console=ttyS0'}
      responses:
        '201': {description: Added, content: {application/json: {schema: {$ref: '#/components/schemas/Vm'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/preview:
    post:
      operationId: previewVm
      x-role: operator
      x-scope: folder
      summary: Whether this VM could be added. Refused as adding it would be, but for what its disks hold
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewVm'}
      responses:
        '200':
          description: It could
          content:
            application/json:
              schema:
                type: object
                required: [name, volumes]
                properties:
                  name: {type: string, description: 'As given, or derived from the display name'}
                  volumes: {type: array, items: {type: string}, description: 'For each disk, the name that its volume would get'}
                  firmwareVolume: {type: string, description: The same for its firmware volume. Absent with a BIOS}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    get:
      operationId: getVm
      x-role: viewer
      x-scope: group
      summary: One VM
      responses:
        '200': {description: VM, content: {application/json: {schema: {$ref: '#/components/schemas/Vm'}}}}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: updateVm
      x-role: operator
      x-scope: folder
      summary: Change how it is protected, what is wanted of it, or its size
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/VmChange'}
            examples:
              first: {value: {priority: highest, nextWhen: guest-heartbeat, heartbeatWaitMillis: 300000}}
              reset: {value: {hungAction: reset, hungAfterMillis: 60000}}
              passedThrough: {value: {liveMigration: false}}
      responses:
        '200': {description: Changed, content: {application/json: {schema: {$ref: '#/components/schemas/Vm'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteVm
      x-role: operator
      x-scope: folder
      summary: Remove a stopped VM from the inventory; its volumes stay
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}, {name: disks, in: query, required: false, schema: {type: boolean}, description: 'Also delete the volumes that it writes to. A caller with a role on its folder alone must say so.'}, {name: keepFirmware, in: query, required: false, schema: {type: boolean}, description: 'Its firmware volume stays, with the keys of its TPM. Default: true if it has a TPM and a disk that it writes to stays'}]
      responses:
        '204': {description: Removed}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/disks:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    post:
      operationId: plugDisk
      x-role: operator
      x-scope: folder
      summary: Give a VM one more disk, also while it runs
      description: While it runs, only on a datastore on which it has had a disk since its start.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewDisk'}
            examples:
              new: {value: {datastore: store, sizeBytes: 10737418240}}
      responses:
        '201': {description: The VM has it, content: {application/json: {schema: {$ref: '#/components/schemas/Vm'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/disks/{disk}:
    parameters: [{$ref: '#/components/parameters/Vm'}, {name: disk, in: path, required: true, schema: {type: string}, description: Its id}]
    delete:
      operationId: unplugDisk
      x-role: operator
      x-scope: cluster
      summary: Take a disk from a VM, also while it runs; its volume stays
      description: Done when QEMU has closed it. A guest that still uses it keeps it.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200': {description: The VM has let go of it, content: {application/json: {schema: {$ref: '#/components/schemas/Vm'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/nics:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    post:
      operationId: plugNic
      x-role: operator
      x-scope: folder
      summary: Give a VM one more network interface, also while it runs
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Nic'}
            examples:
              new: {value: {network: business}}
      responses:
        '201': {description: The VM has it, content: {application/json: {schema: {$ref: '#/components/schemas/Vm'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/nics/{mac}:
    parameters: [{$ref: '#/components/parameters/Vm'}, {name: mac, in: path, required: true, schema: {type: string}, description: Its MAC address}]
    patch:
      operationId: changeNic
      x-role: operator
      x-scope: folder
      summary: Give a network adapter another network, or disconnect or connect it, also while the VM runs
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              description: What is left out stays, and so does the MAC address
              properties:
                network: {type: string}
                connected: {type: boolean}
            examples:
              disconnect: {value: {connected: false}}
      responses:
        '200': {description: The VM has the change, content: {application/json: {schema: {$ref: '#/components/schemas/Vm'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: unplugNic
      x-role: operator
      x-scope: folder
      summary: Take a network interface from a VM, also while it runs
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200': {description: It is gone, content: {application/json: {schema: {$ref: '#/components/schemas/Vm'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/actions/start:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    post:
      operationId: startVm
      x-role: operator
      x-scope: group
      summary: Ask for the VM to run; the core places it
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                host: {type: string, description: 'Name or id; needs a role on the cluster. For this start only, which is refused if the host does not fit now'}
                keepReserve: {type: boolean, default: false, description: 'Refuse the start unless the reserve is proven afterwards, also in a cluster that only warns'}
            examples:
              onHost: {value: {host: host2}}
      responses:
        '202': {description: Accepted and recorded, content: {application/json: {schema: {$ref: '#/components/schemas/Vm'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/actions/restart:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    post:
      operationId: restartVm
      x-role: operator
      x-scope: group
      summary: Shut the guest down and start it again, with the changes that wait for its next start
      description: The VM stays `started`, so HA protects it throughout. If the guest outlives its grace, the task fails; the VM still starts again if the guest shuts down within a day.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                kill: {type: boolean, description: 'Default false. True: its power is cut after the grace'}
                graceMillis: {type: integer, minimum: 0, maximum: 3600000, description: 'Default: `shutdownGraceMillis` of the VM'}
            examples:
              kill: {value: {kill: true, graceMillis: 120000}}
      responses:
        '202': {description: Accepted and recorded, content: {application/json: {schema: {$ref: '#/components/schemas/Vm'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/actions/stop:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    post:
      operationId: stopVm
      x-role: operator
      x-scope: group
      summary: Ask the guest to shut down; its power is cut at once with force, or after the grace time with kill
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}, {name: forRestart, in: query, required: false, schema: {type: boolean}, description: 'The caller will start it again. The stop is refused if that start would be.'}]
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                force: {type: boolean, default: false}
                kill: {type: boolean, description: 'Default: `mayPowerOff` of the VM. True: its power is cut after the grace. False: an alarm is raised then'}
                graceMillis: {type: integer, minimum: 0, maximum: 3600000, description: 'Default: `shutdownGraceMillis` of the VM'}
                sequence: {type: string, maxLength: 64, description: 'Any word, such as a UUID. Guests that are stopped with the same one shut down in the reverse of `/start-order`: each is asked when those before it have ended or have had their grace. Send the requests in that order, one after the other'}
            examples:
              force: {value: {force: true}}
              kill: {value: {kill: true}}
              neverKill: {value: {kill: false}}
      responses:
        '202': {description: Accepted and recorded, content: {application/json: {schema: {$ref: '#/components/schemas/Vm'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/actions/disc:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    post:
      operationId: changeDisc
      x-role: operator
      x-scope: folder
      summary: Put a disc into the VM's drive, or take it out, also while the VM runs
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                disc: {$ref: '#/components/schemas/NewDisc'}
                force: {type: boolean, default: false, description: Also when the guest holds the drive closed}
                drivers: {type: boolean, default: false, description: Means the second drive of a Windows VM}
            examples:
              change: {value: {disc: {datastore: store, volume: drivers.iso}}}
              eject: {value: {}}
      responses:
        '200': {description: Changed, content: {application/json: {schema: {$ref: '#/components/schemas/Vm'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /snapshots:
    get:
      operationId: listAllSnapshots
      x-role: viewer
      x-scope: group
      summary: Snapshots of all VMs with their sizes, the oldest first
      description: Has hosts measure them, and waits up to 3 s for that. The search also finds the VM's names.
      parameters:
        - {$ref: '#/components/parameters/InCluster'}
        - {name: vm, in: query, required: false, schema: {type: string}, description: Only those of this VM}
        - {$ref: '#/components/parameters/Search'}
        - {$ref: '#/components/parameters/Since'}
        - {$ref: '#/components/parameters/Until'}
        - {$ref: '#/components/parameters/Limit'}
        - {name: from, in: query, required: false, schema: {type: integer, minimum: 0}, description: Leaves out so many}
      responses:
        '200': {description: Snapshots, content: {application/json: {schema: {type: object, required: [items, total], properties: {items: {type: array, items: {$ref: '#/components/schemas/ListedSnapshot'}}, total: {type: integer, description: On all pages}}}}}}
        default: {$ref: '#/components/responses/Problem'}

  /vms/{vm}/snapshots:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    get:
      operationId: listSnapshots
      x-role: viewer
      x-scope: group
      summary: Snapshots of a VM, the oldest first
      responses:
        '200':
          description: Its snapshots
          content:
            application/json:
              schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/VmSnapshot'}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createSnapshot
      x-role: operator
      x-scope: group
      summary: Take a snapshot of all disks of a VM at one instant, also while it runs
      description: Every disk that is written must lie on Ceph, or be a QCOW2 file in a shared directory. The guest's file systems are frozen for it where the guest has an agent.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, description: A name or a display name is needed, properties: {name: {type: string}, displayName: {$ref: '#/components/schemas/DisplayName'}, description: {type: string, maxLength: 4000}, memory: {type: boolean, default: false, description: 'With the memory of the running guest, which is paused meanwhile. Only in directories and on NFS'}}}
            examples:
              take: {value: {name: before-upgrade}}
      responses:
        '201': {description: Taken, content: {application/json: {schema: {$ref: '#/components/schemas/VmSnapshot'}}}}
        '202': {description: The VM is off; a host takes it now, content: {application/json: {schema: {$ref: '#/components/schemas/VmSnapshot'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/actions/suspend:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    post:
      operationId: suspendVm
      x-role: operator
      x-scope: group
      summary: Save the memory of a running VM on its datastore, and free its host; a start resumes it
      description: Every disk that is written must be a QCOW2 file in a directory or on NFS. The guest is paused while its memory is written, and goes on if that fails.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '202': {description: The snapshot that holds the memory until the VM is resumed; follow its task, content: {application/json: {schema: {$ref: '#/components/schemas/VmSnapshot'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/actions/encrypt:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    post:
      operationId: encryptVm
      x-role: operator
      x-scope: cluster
      summary: Encrypt the disks and the firmware volume of a VM that is off
      description: Each plain disk that it writes moves into an encrypted volume on the same datastore. So does cloud-init's seed. Each copy is compared, and its original is erased, with the old copies of earlier migrations.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '202': {description: The VM; follow its task, content: {application/json: {schema: {$ref: '#/components/schemas/Vm'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/actions/discard-memory:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    post:
      operationId: discardVmMemory
      x-role: operator
      x-scope: group
      summary: Give up the saved memory of a suspended VM; it then boots as after a power cut
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '202': {description: A host deletes the snapshot that held it, content: {application/json: {schema: {$ref: '#/components/schemas/VmSnapshot'}}}}
        '204': {description: A revert had left the VM suspended; that snapshot keeps its memory}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/snapshot-plan:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    get:
      operationId: getSnapshotPlan
      x-role: viewer
      x-scope: group
      summary: Snapshots of a VM that are taken by themselves
      responses:
        '200': {description: Its plan, content: {application/json: {schema: {$ref: '#/components/schemas/SnapshotPlan'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: putSnapshotPlan
      x-role: operator
      x-scope: group
      summary: Take snapshots of a VM regularly while it runs, and delete the oldest of them
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SnapshotPlan'}
            examples:
              daily: {value: {everyMinutes: 1440, keep: 7}}
      responses:
        '200': {description: Its plan, content: {application/json: {schema: {$ref: '#/components/schemas/SnapshotPlan'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: removeSnapshotPlan
      x-role: operator
      x-scope: group
      summary: Take no more snapshots by themselves; those that there are stay
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '204': {description: None are taken any more}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/snapshots/{snapshot}:
    parameters: [{$ref: '#/components/parameters/Vm'}, {$ref: '#/components/parameters/Snapshot'}]
    patch:
      operationId: changeSnapshot
      x-role: operator
      x-scope: group
      summary: Change a snapshot's display name or description
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SnapshotChange'}
            examples:
              describe: {value: {displayName: Before the upgrade, description: Kernel 6.1}}
      responses:
        '200': {description: Changed, content: {application/json: {schema: {$ref: '#/components/schemas/VmSnapshot'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteSnapshot
      x-role: operator
      x-scope: group
      summary: Delete a snapshot, also an older one while the VM runs; the VM's disks stay as they are
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '202': {description: The VM is off; a host deletes it now, content: {application/json: {schema: {$ref: '#/components/schemas/VmSnapshot'}}}}
        '204': {description: Deleted}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/snapshots/{snapshot}/actions/revert:
    parameters: [{$ref: '#/components/parameters/Vm'}, {$ref: '#/components/parameters/Snapshot'}]
    post:
      operationId: revertToSnapshot
      x-role: operator
      x-scope: group
      summary: Take the disks of a VM back to a snapshot; what they hold now is lost
      description: A stopped VM stays stopped, and can be started when the snapshot is `ready` again. After a failure it stays `reverting`, and `problem` says whether anything was changed. A disk that the snapshot lacks is detached when the revert is done, and its volume is kept; a detached disk that it holds is attached again. `warnings` names both.
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {name: restart, in: query, required: false, description: 'A VM that runs is powered off, reverted and started, in one task. Without this it is refused.', schema: {type: boolean, default: false}}
        - {name: before, in: query, required: false, description: 'On to the last recovery point up to this time. Refused without `history`.', schema: {type: string, format: date-time}}
        - {name: settings, in: query, required: false, description: 'vCPUs, memory, hardware and network interfaces go back too, when the revert begins. Refused without `holdsSettings`.', schema: {type: boolean, default: false}}
      responses:
        '202': {description: Begun, content: {application/json: {schema: {$ref: '#/components/schemas/VmSnapshot'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/snapshots/{snapshot}/actions/give-up-revert:
    parameters: [{$ref: '#/components/parameters/Vm'}, {$ref: '#/components/parameters/Snapshot'}]
    post:
      operationId: giveUpRevert
      x-role: operator
      x-scope: group
      summary: Give up a revert that broke off, so that the VM can start with its disks as they are
      description: Some disks may have gone back to the snapshot, and others not.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200': {description: Given up, content: {application/json: {schema: {$ref: '#/components/schemas/VmSnapshot'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/actions/accept:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    post:
      operationId: acceptVm
      x-role: operator
      x-scope: group
      summary: Take the record of an unverified VM as it stands, in spite of what `unverified` says
      description: Refused while a host that is not in the inventory runs the VM.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200': {description: Accepted, content: {application/json: {schema: {$ref: '#/components/schemas/Vm'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/actions/move:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    post:
      operationId: moveVm
      x-role: operator
      x-scope: cluster
      summary: Move a running VM to a host, live or by stopping and starting it
      description: Refused, with the reason, when it cannot go there now. VMs that a strict rule binds to it move with it.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [host]
              properties:
                host: {type: string, description: Name or id}
                live: {type: boolean, default: true}
            examples:
              live: {value: {host: host2}}
      responses:
        '202': {description: Accepted and recorded, content: {application/json: {schema: {$ref: '#/components/schemas/Vm'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/actions/change-cluster:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    post:
      operationId: changeVmCluster
      x-role: administrator
      summary: Migrate a VM to another cluster, with its disks and snapshots
      description: |
        Begins a task. The disks of a running VM are copied while it runs, and its guest then pauses or restarts once. The old volumes are deleted.
        Refused with the first blocker; `GET /vms/{vm}/cluster-change` lists them all. See `docs/guides/change-cluster.md`.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [cluster]
              properties:
                cluster: {type: string, description: Name or id}
                datastore: {type: string, description: 'Name or id, in that cluster. Default: the one with the most free space'}
                networks: {type: array, items: {type: string}, description: 'FORMER=NEW for each network that has another name there'}
                discardMemory: {type: boolean, default: false, description: Snapshots with memory keep only their disks}
                guest: {type: string, enum: [auto, pause, restart], default: auto, description: 'What becomes of a running guest. `pause`: it goes on from its saved memory, or the migration is refused. `auto`: it pauses where that is possible and does no harm, and else restarts'}
                withPartners: {type: boolean, default: false, description: 'The same task also migrates the `partners` of the preview. Without it, a VM that has partners is refused'}
            examples:
              plain: {value: {cluster: gen2}}
      responses:
        '202': {description: Accepted and recorded, content: {application/json: {schema: {$ref: '#/components/schemas/Vm'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/cluster-change:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    get:
      operationId: previewVmClusterChange
      x-role: viewer
      summary: What a migration to another cluster would do, and all that blocks it
      parameters:
        - {name: cluster, in: query, required: true, description: Name or id, schema: {type: string}}
        - {name: datastore, in: query, required: false, description: 'Name or id, in that cluster', schema: {type: string}}
        - {name: networks, in: query, required: false, description: 'FORMER=NEW, separated by commas', schema: {type: string}}
        - {name: discardMemory, in: query, required: false, schema: {type: boolean, default: false}}
        - {name: guest, in: query, required: false, schema: {type: string, enum: [auto, pause, restart], default: auto}}
        - {name: withPartners, in: query, required: false, description: Judges the VM together with its partners, schema: {type: boolean, default: false}}
      responses:
        '200': {description: The preview, content: {application/json: {schema: {$ref: '#/components/schemas/ClusterChangePreview'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/screen:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    post:
      operationId: openScreen
      x-role: operator
      x-scope: group
      summary: Open the screen of a running VM, for one viewer
      description: |
        The answer's `path` is a WebSocket of this server that carries RFB, the protocol of VNC, in binary messages. It can be opened once, within 30 s.
        It is closed when the VM ends or leaves its host; then ask again, until the VM runs elsewhere.
      responses:
        '201': {description: Opened, content: {application/json: {schema: {$ref: '#/components/schemas/Screen'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/console:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    post:
      operationId: openConsole
      x-role: operator
      x-scope: group
      summary: Open the serial console of a running VM
      description: As the screen, but the WebSocket carries the plain bytes of the first serial port. What the guest said before is in a log on its host.
      responses:
        '201': {description: Opened, content: {application/json: {schema: {$ref: '#/components/schemas/Screen'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/performance:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    get:
      operationId: getVmPerformance
      x-role: viewer
      x-scope: group
      summary: What the virtual machine has used of CPU, memory, disk and network, for up to a year
      parameters:
        - {name: period, in: query, required: false, description: '`live`: the last five minutes in steps of 3 s. The host is measured that often while somebody asks.', schema: {type: string, enum: [live, hour, day, week, month, year], default: hour}}
      responses:
        '200': {description: The history, content: {application/json: {schema: {$ref: '#/components/schemas/Performance'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/customization:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    get:
      operationId: getCustomization
      x-role: viewer
      x-scope: group
      summary: How the customization of a new VM's guest stands
      responses:
        '200': {description: Its state, content: {application/json: {schema: {$ref: '#/components/schemas/CustomizationState'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: dismissCustomization
      x-role: operator
      x-scope: folder
      summary: Give a customization up, or end the alarm of one that has failed; the guest stays as it is now
      responses:
        '204': {description: Given up}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/guest:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    get:
      operationId: getGuest
      x-role: viewer
      x-scope: group
      summary: What the guest agent says of its guest; asked now
      responses:
        '200':
          description: By the guest's own word
          content:
            application/json:
              schema: {type: object, required: [hostName, addresses], properties: {hostName: {type: string}, addresses: {type: array, items: {type: string}}, system: {type: string}}}
        default: {$ref: '#/components/responses/Problem'}
  /report:
    get:
      operationId: getReport
      x-role: viewer
      x-scope: group
      summary: The inventory, idle and oversized VMs, orphaned disks, the use of each folder, and the room that is left
      parameters:
        - {$ref: '#/components/parameters/InCluster'}
        - {name: since, in: query, required: false, schema: {type: string, format: date-time}, description: 'Rounded to the nearest midnight of UTC. Default: 30 days before `until`'}
        - {name: until, in: query, required: false, schema: {type: string, format: date-time}, description: 'Rounded likewise. Default: the end of today'}
      responses:
        '200': {description: As far as the caller sees it, content: {application/json: {schema: {$ref: '#/components/schemas/Report'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /start-order:
    get:
      operationId: listStartOrder
      x-role: viewer
      x-scope: group
      summary: All VMs in the order of their priorities and dependencies; shutdowns go the other way
      responses:
        '200':
          description: Those that start first come first
          content:
            application/json:
              schema:
                type: object
                required: [items]
                properties:
                  items: {type: array, items: {$ref: '#/components/schemas/StartStep'}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/guest/processes:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    post:
      operationId: startGuestProcess
      x-role: rescuer
      x-scope: group
      summary: Start a program in the guest, as root or SYSTEM
      description: No shell reads the command. The audit keeps the command, but not its input or output.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [command], properties: {command: {type: array, minItems: 1, items: {type: string}}, standardInput: {type: string}}}
            examples:
              usual: {value: {command: [/bin/df, -h]}}
      responses:
        '201': {description: It has begun, content: {application/json: {schema: {$ref: '#/components/schemas/GuestProcess'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/guest/processes/{process}:
    parameters: [{$ref: '#/components/parameters/Vm'}, {name: process, in: path, required: true, schema: {type: string}, description: Its id}]
    get:
      operationId: getGuestProcess
      x-role: rescuer
      x-scope: group
      summary: Whether a program in the guest has ended, and what it has written
      description: The guest agent tells of the end only once.
      responses:
        '200': {description: By the guest's own word, content: {application/json: {schema: {$ref: '#/components/schemas/GuestProcess'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/guest/content:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    get:
      operationId: readGuestFile
      x-role: rescuer
      x-scope: group
      summary: Copy a file of up to 16 MiB out of the guest
      parameters:
        - {name: path, in: query, required: true, schema: {type: string}, description: The whole path of the file in the guest}
      responses:
        '200': {description: The content, content: {application/octet-stream: {schema: {type: string, format: binary}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: writeGuestFile
      x-role: rescuer
      x-scope: group
      summary: Copy a file of up to 16 MiB into the guest
      description: A file that is there keeps its owner and mode. On Linux, a new one is for root alone.
      parameters:
        - {name: path, in: query, required: true, schema: {type: string}, description: The whole path of the file in the guest}
      requestBody:
        required: true
        content: {application/octet-stream: {schema: {type: string, format: binary}}}
      responses:
        '204': {description: It is written}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/guest/password:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    put:
      operationId: setGuestPassword
      x-role: rescuer
      x-scope: group
      summary: Set the password of an account in the guest
      description: The password is neither stored nor kept in the audit.
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [user, password], properties: {user: {type: string}, password: {type: string}}}
            examples:
              usual: {value: {user: root, password: correct horse}}
      responses:
        '204': {description: It is set}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/disks/{disk}/actions/lend:
    parameters: [{$ref: '#/components/parameters/Vm'}, {name: disk, in: path, required: true, schema: {type: string}, description: Its id}]
    post:
      operationId: lendDisk
      x-role: operator
      x-scope: cluster
      summary: Lend a stopped VM's disk to another VM, also one that runs
      description: The disk keeps its snapshots. It comes back when the borrower unplugs it, or is deleted. Until then its owner can't start.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [to], properties: {to: {type: string, description: Name or id of a VM of the same cluster}}}
            examples:
              usual: {value: {to: rescue}}
      responses:
        '200': {description: The owner, content: {application/json: {schema: {$ref: '#/components/schemas/Vm'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/operations:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    get:
      operationId: listVmOperations
      x-role: viewer
      x-scope: group
      summary: Which operations a VM's traits, state, storage and running work allow now
      description: An allowed operation can still be refused for its arguments, the caller's rights, or a lack of room.
      responses:
        '200':
          description: Each operation
          content:
            application/json:
              schema:
                type: object
                required: [items]
                properties:
                  items: {type: array, items: {$ref: '#/components/schemas/VmOperation'}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/start-targets:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    get:
      operationId: listStartTargets
      x-role: viewer
      x-scope: cluster
      summary: The hosts on which a VM that is off can start now, and why not on the others
      description: At most 32 hosts are judged, those with the most free memory. The ones that fit come first.
      parameters:
        - {name: search, in: query, required: false, description: A part of the host's name, schema: {type: string}}
      responses:
        '200': {description: The hosts, content: {application/json: {schema: {$ref: '#/components/schemas/MoveTargets'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/move-targets:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    get:
      operationId: listMoveTargets
      x-role: viewer
      x-scope: cluster
      summary: The hosts to which a VM can be moved now, and why not to the others
      description: At most 32 hosts are judged, those with the most free memory. The ones that fit come first.
      parameters:
        - {name: live, in: query, required: false, schema: {type: boolean, default: true}}
        - {name: search, in: query, required: false, description: A part of the host's name, schema: {type: string}}
      responses:
        '200': {description: The hosts, content: {application/json: {schema: {$ref: '#/components/schemas/MoveTargets'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/actions/reset:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    post:
      operationId: resetVm
      x-role: operator
      x-scope: group
      summary: Press the reset button of a running VM; the guest is not asked
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200': {description: Reset, content: {application/json: {schema: {$ref: '#/components/schemas/Vm'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/fence:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    get:
      operationId: getVmFence
      x-role: viewer
      x-scope: group
      summary: Whether a guest has ended for good, so that it can neither write nor answer on its network
      description: '`ended` is stored before it is told, and never taken back. A live move ends no guest. See `docs/guides/guest-proofs.md`.'
      parameters:
        - {name: run, in: query, required: false, schema: {type: integer, format: int64, minimum: 0}, description: 'Any run of the guest that is meant. Left out: the present guest, or the last one'}
        - {name: waitMillis, in: query, required: false, schema: {type: integer, minimum: 0, maximum: 25000}, description: 'Answers as soon as it has ended, or after this time'}
      responses:
        '200': {description: How it stands, content: {application/json: {schema: {$ref: '#/components/schemas/Fence'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/actions/fence:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    post:
      operationId: fenceVm
      x-role: fencer
      x-scope: group
      summary: Cut a guest's power, or have the VM held down after the guest's end, or both
      description: The order is stored, and stands until it is carried out or released. With `waitMillis`, a repeated request tells how the same guest stands by then.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                run: {type: integer, format: int64, minimum: 0, description: 'Any run of the guest that is meant. Left out: the present guest'}
                kill: {type: boolean, default: true, description: 'False: the order waits until the guest ends in any other way'}
                hold: {type: boolean, default: true, description: 'False: the VM starts again by itself'}
                waitMillis: {type: integer, minimum: 0, maximum: 25000, default: 0}
            examples:
              holdAfterItsEnd: {value: {kill: false}}
      responses:
        '200': {description: The guest has ended, content: {application/json: {schema: {$ref: '#/components/schemas/Fence'}}}}
        '202': {description: 'The order is stored, and the guest has not ended yet', content: {application/json: {schema: {$ref: '#/components/schemas/Fence'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/actions/release:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    post:
      operationId: releaseVm
      x-role: fencer
      x-scope: group
      summary: End the order about a guest; a VM that the hold has kept down starts
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200': {description: Released, content: {application/json: {schema: {$ref: '#/components/schemas/Fence'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/services:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    get:
      operationId: listServices
      x-role: viewer
      x-scope: cluster
      summary: Services with their state and their predicted recovery times
      responses:
        '200': {description: Services, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/Service'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/services/{service}:
    parameters:
      - {$ref: '#/components/parameters/Cluster'}
      - {name: service, in: path, required: true, schema: {type: string}, description: Its name in the cluster}
    get:
      operationId: getService
      x-role: viewer
      x-scope: cluster
      summary: One service
      responses:
        '200': {description: Service, content: {application/json: {schema: {$ref: '#/components/schemas/Service'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: putService
      x-role: administrator
      summary: Add a service, or replace the one of this name
      description: The role is global, because a probe runs commands in guests, and has hosts connect to addresses.
      parameters: [{$ref: '#/components/parameters/OnlyNew'}, {$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ServiceChange'}
            examples:
              database: {value: {vms: [{vm: db1}, {vm: db2}], needs: any, probe: {kind: command, command: [/usr/local/bin/is-primary]}, recoveryMillis: 60000}}
      responses:
        '200': {description: Stored, content: {application/json: {schema: {$ref: '#/components/schemas/Service'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteService
      x-role: administrator
      summary: Remove a service; its VMs stay
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '204': {description: Removed}
        default: {$ref: '#/components/responses/Problem'}
  /failover-records:
    get:
      operationId: listFailoverRecords
      x-role: viewer
      summary: The signed records of the failovers that this management node has led, newest first
      parameters:
        - {name: failover, in: query, required: false, schema: {type: string}, description: Only those with a part of this failover}
        - {name: limit, in: query, required: false, schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
      responses:
        '200': {description: Records, content: {application/json: {schema: {$ref: '#/components/schemas/FailoverRecords'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /failover-records/{record}/content:
    parameters: [{name: record, in: path, required: true, schema: {type: string}}]
    get:
      operationId: downloadFailoverRecord
      x-role: viewer
      summary: The file that `holdfast verify` checks
      description: It holds the cluster's inventory, without secrets. The audit records each download.
      responses:
        '200': {description: The record, content: {application/octet-stream: {schema: {type: string, format: binary}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/policy:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    get:
      operationId: getVmPolicy
      x-role: viewer
      x-scope: cluster
      summary: What is done with the VM when planes of its host fail; `source` says which rows are its own
      responses:
        '200': {description: Policy table, content: {application/json: {schema: {$ref: '#/components/schemas/Policy'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: putVmPolicy
      x-role: operator
      x-scope: cluster
      summary: Set the rows of its own; those that are not named follow the cluster
      description: A locked row, or an action that cannot be carried out in its row, is refused with the row and what it may have; then nothing is changed.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PolicyChange'}
            examples:
              keep: {value: {actions: {ok-ok-fault: keep}}}
      responses:
        '200': {description: Changed, content: {application/json: {schema: {$ref: '#/components/schemas/Policy'}}}}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: updateVmPolicy
      x-role: operator
      x-scope: cluster
      summary: Change the rows that are named; null lets a row follow the cluster again
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PolicyChange'}
            examples:
              restartWhenUplinksFail: {value: {actions: {ok-ok-fault: migrate-or-restart}}}
      responses:
        '200': {description: Changed, content: {application/json: {schema: {$ref: '#/components/schemas/Policy'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteVmPolicy
      x-role: operator
      x-scope: cluster
      summary: Let it follow the cluster's table in all rows
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '204': {description: Removed}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/policy/preview:
    parameters: [{$ref: '#/components/parameters/Vm'}]
    post:
      operationId: previewVmPolicy
      x-role: viewer
      x-scope: cluster
      summary: What a PATCH with this body would change, and which VMs would be treated otherwise right now; changes nothing
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PolicyChange'}
            examples:
              restartWhenUplinksFail: {value: {actions: {ok-ok-fault: migrate-or-restart}}}
      responses:
        '200': {description: Preview, content: {application/json: {schema: {$ref: '#/components/schemas/PolicyPreview'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /failovers:
    get:
      operationId: listFailovers
      x-role: viewer
      x-scope: cluster
      summary: Failovers, newest first
      parameters:
        - {$ref: '#/components/parameters/InCluster'}
        - {$ref: '#/components/parameters/Limit'}
      responses:
        '200': {description: Failovers, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/Failover'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /failovers/{failover}:
    parameters: [{name: failover, in: path, required: true, schema: {type: string}, description: 'Id, or `latest`'}]
    get:
      operationId: getFailover
      x-role: viewer
      x-scope: cluster
      summary: The whole story of one failover
      responses:
        '200': {description: Failover, content: {application/json: {schema: {$ref: '#/components/schemas/Failover'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /events:
    get:
      operationId: listEvents
      x-role: viewer
      x-scope: group
      summary: The timeline, newest first
      parameters:
        - {$ref: '#/components/parameters/InCluster'}
        - {$ref: '#/components/parameters/Limit'}
        - {name: before, in: query, required: false, schema: {type: integer}, description: Only events with a smaller id (next page)}
        - {name: after, in: query, required: false, schema: {type: integer}, description: 'Only events with a greater id, oldest first'}
        - {name: host, in: query, required: false, schema: {type: string}}
        - {name: vm, in: query, required: false, schema: {type: string}}
        - {name: failover, in: query, required: false, schema: {type: string}}
        - {$ref: '#/components/parameters/Since'}
        - {$ref: '#/components/parameters/Until'}
      responses:
        '200':
          description: Events
          content:
            application/json:
              schema:
                type: object
                required: [items]
                properties:
                  items: {type: array, items: {$ref: '#/components/schemas/Event'}}
                  next: {type: [integer, 'null'], description: 'Value of `before` for the next page; null on the last'}
        default: {$ref: '#/components/responses/Problem'}
  /events/stream:
    get:
      operationId: streamEvents
      x-role: viewer
      x-scope: group
      summary: Server-sent events
      description: |
        Event kinds and their data: `snapshot` (Snapshot; the first event, and again when a client cannot be resumed), `host` (Host), `vm` (Vm), `failover` (Failover),
        `datastore` (Datastore), `cluster` (Cluster), `task` (Task), `timeline` (Event), `alarm` (Alarm; when it has ended only `id` and `active` false), `removed` (Removed).
        Every event has an id; a client that sends the last one back as `Last-Event-ID` goes on after it, or gets a new snapshot when that is no longer kept.
        A comment line comes every 5 seconds when there is nothing to say.
      parameters:
        - {name: Last-Event-ID, in: header, required: false, schema: {type: string}}
        - {name: mostVms, in: query, required: false, schema: {type: integer}, description: A caller who sees more VMs than this gets none in the snapshot and no `vm` events}
        - {name: mostHosts, in: query, required: false, schema: {type: integer}, description: A caller who sees more hosts than this gets neither hosts nor datastores}
        - {$ref: '#/components/parameters/CountProtected'}
      responses:
        '200': {description: Stream, content: {text/event-stream: {schema: {type: string}}}}
        default: {$ref: '#/components/responses/Problem'}
  /alarms:
    get:
      operationId: listAlarms
      x-role: viewer
      x-scope: group
      summary: What needs a person's eye now
      parameters: [{$ref: '#/components/parameters/InCluster'}]
      responses:
        '200': {description: Alarms, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/Alarm'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /alarm-overview:
    get:
      operationId: getAlarmOverview
      x-role: viewer
      x-scope: group
      summary: The most urgent alarms with their remedies, also those of management nodes
      parameters:
        - {name: search, in: query, required: false, schema: {type: string}, description: 'Only those whose text, code or object holds this text in any case'}
        - {$ref: '#/components/parameters/Limit'}
      responses:
        '200': {description: Found, content: {application/json: {schema: {$ref: '#/components/schemas/AlarmOverview'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /alarms/{alarm}:
    parameters: [{name: alarm, in: path, required: true, schema: {type: string}, description: 'Its key, or its code if only one alarm has it'}]
    get:
      operationId: getAlarm
      x-role: viewer
      x-scope: group
      summary: One alarm with its remedy
      responses:
        '200': {description: Found, content: {application/json: {schema: {$ref: '#/components/schemas/Alarm'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /alarms/{alarm}/acknowledgement:
    parameters: [{name: alarm, in: path, required: true, schema: {type: string}, description: 'Its key, or its code if only one alarm has it'}]
    put:
      operationId: acknowledgeAlarm
      x-role: operator
      x-scope: group
      summary: Say that somebody looks after an alarm. That holds until the alarm ends, and hides nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewAcknowledgement'}
            examples:
              usual: {value: {comment: The new power supply comes on Monday}}
      responses:
        '200': {description: Stored, content: {application/json: {schema: {$ref: '#/components/schemas/Alarm'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: unacknowledgeAlarm
      x-role: operator
      x-scope: group
      summary: Take an acknowledgement back
      responses:
        '204': {description: Done}
        default: {$ref: '#/components/responses/Problem'}
  /approvals:
    get:
      operationId: listApprovals
      x-role: viewer
      x-scope: group
      summary: The requests that wait for a second person. A caller without a global role sees their own, and those that they may approve.
      responses:
        '200': {description: Found, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/Approval'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /approvals/{approval}:
    parameters: [{name: approval, in: path, required: true, schema: {type: string}, description: Its id}]
    delete:
      operationId: rejectRequest
      x-role: viewer
      x-scope: group
      summary: Reject a waiting request, or withdraw your own. To reject takes the role that the request needs.
      responses:
        '204': {description: Done}
        default: {$ref: '#/components/responses/Problem'}
  /approvals/{approval}/actions/approve:
    parameters: [{name: approval, in: path, required: true, schema: {type: string}, description: Its id}]
    post:
      operationId: approveRequest
      x-role: viewer
      x-scope: group
      summary: Carry out another person's waiting request. That takes the role that the request needs. The answer is that of the request. A download is only allowed, and its person asks again.
      requestBody:
        required: false
        content:
          application/json:
            schema: {type: object, properties: {recoveryKey: {type: string, description: Only where `needsRecoveryKey` is true}}}
            examples:
              usual: {value: {}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {}}}}
        '201': {description: Created, content: {application/json: {schema: {}}}}
        '202': {description: Begun, content: {application/json: {schema: {}}}}
        '204': {description: Done}
        default: {$ref: '#/components/responses/Problem'}
  /silences:
    get:
      operationId: listSilences
      x-role: viewer
      x-scope: group
      summary: The silences that last
      responses:
        '200': {description: Found, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/Silence'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createSilence
      x-role: operator
      x-scope: group
      summary: Hold back mail, webhook and SNMP for a time. It replaces a silence of the same alarm or object, and hides nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewSilence'}
            examples:
              usual: {value: {host: host1, minutes: 120, comment: Firmware update}}
      responses:
        '201': {description: Stored, content: {application/json: {schema: {$ref: '#/components/schemas/Silence'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /silences/{silence}:
    parameters: [{name: silence, in: path, required: true, schema: {type: string}, description: Its id}]
    delete:
      operationId: endSilence
      x-role: operator
      x-scope: group
      summary: End a silence early
      responses:
        '204': {description: Done}
        default: {$ref: '#/components/responses/Problem'}
  /thresholds:
    get:
      operationId: listThresholds
      x-role: viewer
      x-scope: group
      summary: Each threshold for all objects, followed by those of single objects
      responses:
        '200': {description: Found, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/Threshold'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /thresholds/{threshold}:
    parameters: [{name: threshold, in: path, required: true, schema: {$ref: '#/components/schemas/ThresholdName'}}]
    patch:
      operationId: changeThreshold
      x-role: operator
      x-scope: group
      summary: Set a threshold for one object, or for all. That for all takes a global administrator.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ThresholdChange'}
            examples:
              usual: {value: {limit: 85, lastingMinutes: 10}}
      responses:
        '200': {description: Stored, content: {application/json: {schema: {$ref: '#/components/schemas/Threshold'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: resetThreshold
      x-role: operator
      x-scope: group
      summary: Remove an object's own threshold, or put the one for all back to its default
      parameters: [{name: object, in: query, required: false, schema: {type: string}, description: 'Name or id of the host, VM or datastore'}]
      responses:
        '204': {description: Done}
        default: {$ref: '#/components/responses/Problem'}
  /backup-repositories:
    get:
      operationId: listBackupRepositories
      x-role: viewer
      summary: The repositories for backups of virtual machines
      responses:
        '200': {description: Found, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/BackupRepository'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /backup-repositories/{repository}:
    parameters: [{name: repository, in: path, required: true, schema: {type: string}}]
    put:
      operationId: putBackupRepository
      x-role: administrator
      summary: Add a repository or replace its settings. An empty location gets a new repository. Every connected host must reach it.
      parameters: [{$ref: '#/components/parameters/OnlyNew'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BackupRepositoryChange'}
            example: {location: /mnt/backup, password: a long passphrase}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/BackupRepository'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteBackupRepository
      x-role: administrator
      summary: Forget a repository and its password. Its backups stay.
      responses:
        '204': {description: Done}
        default: {$ref: '#/components/responses/Problem'}
  /backup-repositories/{repository}/actions/prune:
    parameters: [{name: repository, in: path, required: true, schema: {type: string}}]
    post:
      operationId: pruneBackups
      x-role: administrator
      summary: Delete the backups that the policies no longer keep
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '202': {description: Begun, content: {application/json: {schema: {$ref: '#/components/schemas/BackupJob'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /backup-repositories/{repository}/actions/check:
    parameters: [{name: repository, in: path, required: true, schema: {type: string}}]
    post:
      operationId: checkBackupRepository
      x-role: administrator
      summary: Read all data of a repository back, and repair it. The job fails if damage stays that would spoil later backups.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, properties: {repair: {type: boolean, description: 'Default true'}}}
            example: {repair: true}
      responses:
        '202': {description: Begun, content: {application/json: {schema: {$ref: '#/components/schemas/BackupJob'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /backup-repositories/{repository}/backups:
    parameters: [{name: repository, in: path, required: true, schema: {type: string}}]
    get:
      operationId: listVmBackups
      x-role: viewer
      summary: The backups in a repository, the newest first. A host reads them, which takes seconds.
      parameters: [{name: vm, in: query, description: 'An id, or a name. A name means the virtual machine that has it now, with those in whose place it was restored. If none has it, it means the deleted ones that had it last.', schema: {type: string}}]
      responses:
        '200': {description: Found, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/VmBackup'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /backup-repositories/{repository}/backups/{backup}/actions/restore:
    parameters: [{name: repository, in: path, required: true, schema: {type: string}}, {name: backup, in: path, required: true, schema: {type: string}}]
    post:
      operationId: restoreVmBackup
      x-role: operator
      summary: Restore a virtual machine or one disk into new volumes. The volumes show the progress.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RestoreRequest'}
            example: {name: web1-restored}
      responses:
        '202': {description: Begun, content: {application/json: {schema: {type: object, required: [volumes], properties: {taskId: {type: string}, vm: {$ref: '#/components/schemas/Reference'}, volumes: {type: array, items: {$ref: '#/components/schemas/Reference'}}, warnings: {type: array, items: {$ref: '#/components/schemas/Text'}, description: 'What the VM lacks of its original, or has from the backup'}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /backup-repositories/{repository}/backups/{backup}/actions/test:
    parameters: [{name: repository, in: path, required: true, schema: {type: string}}, {name: backup, in: path, required: true, schema: {type: string}}]
    post:
      operationId: testVmBackup
      x-role: operator
      summary: Restore a backup without a network, wait for its guest agent, and remove the copy
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, properties: {cluster: {type: string}}}
            example: {cluster: default}
      responses:
        '202': {description: Begun, content: {application/json: {schema: {$ref: '#/components/schemas/BackupJob'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /backup-repositories/{repository}/backups/{backup}/actions/delete:
    parameters: [{name: repository, in: path, required: true, schema: {type: string}}, {name: backup, in: path, required: true, schema: {type: string}}]
    post:
      operationId: deleteVmBackup
      x-role: administrator
      summary: Delete one backup. All others can still be restored.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '202': {description: Begun, content: {application/json: {schema: {$ref: '#/components/schemas/BackupJob'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/backups:
    parameters: [{name: vm, in: path, required: true, schema: {type: string}}]
    post:
      operationId: createVmBackup
      x-role: operator
      summary: Back a virtual machine up now. The backup gets the id of the job.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [repository], properties: {repository: {type: string}, full: {type: boolean, description: Read all data}}}
            example: {repository: nas}
      responses:
        '202': {description: Begun, content: {application/json: {schema: {$ref: '#/components/schemas/BackupJob'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /tasks:
    get:
      operationId: listTasks
      x-role: viewer
      x-scope: group
      summary: Work that is under way, and how the latest has ended
      description: Those under way come first, then the newest. Of those that have ended, the last 500 of people and the last 500 of Holdfast are kept.
      parameters:
        - {name: active, in: query, schema: {type: boolean}, description: 'Only those under way, or only those that have ended'}
        - {name: kind, in: query, schema: {type: string}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
      responses:
        '200': {description: Tasks, content: {application/json: {schema: {$ref: '#/components/schemas/TaskList'}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: announceTask
      x-role: administrator
      summary: Announce work that the command line does itself
      description: The task ends as `interrupted` when nothing is said of it for ten minutes.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [kind]
              properties:
                kind: {type: string, enum: [upgrade]}
                detail: {type: string, maxLength: 200, description: The new version}
      responses:
        '201': {description: Stored, content: {application/json: {schema: {$ref: '#/components/schemas/Task'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /tasks/{task}:
    parameters: [{name: task, in: path, required: true, schema: {type: string}}]
    get:
      operationId: getTask
      x-role: viewer
      x-scope: group
      summary: One task
      responses:
        '200': {description: Task, content: {application/json: {schema: {$ref: '#/components/schemas/Task'}}}}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: advanceTask
      x-role: administrator
      summary: Say how far an announced task is, or how it has ended
      description: Each request is a sign of life, also an empty one. To repeat it changes nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                step: {$ref: '#/components/schemas/TaskWords'}
                percent: {type: integer, minimum: 0, maximum: 100, x-check-range: true}
                state: {type: string, enum: [done, failed]}
                failure: {$ref: '#/components/schemas/TaskWords'}
      responses:
        '200': {description: Task, content: {application/json: {schema: {$ref: '#/components/schemas/Task'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /tasks/{task}/actions/cancel:
    parameters: [{name: task, in: path, required: true, schema: {type: string}}]
    post:
      operationId: cancelTask
      x-role: operator
      x-scope: group
      summary: Cancel a task
      description: |
        It takes the role that begins such a task. The task goes on until its work has stopped, and then it is `cancelled`. What it has made is removed.
        A task that was nearly over may still end as `done`. One that is not `cancellable` gives 409.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '202': {description: Accepted, content: {application/json: {schema: {$ref: '#/components/schemas/Task'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /backup-jobs:
    get:
      operationId: listBackupJobs
      x-role: viewer
      summary: The jobs of this leader, the newest first
      responses:
        '200': {description: Found, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/BackupJob'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /backup-jobs/{job}:
    parameters: [{name: job, in: path, required: true, schema: {type: string}}]
    get:
      operationId: getBackupJob
      x-role: viewer
      summary: How far a job is
      responses:
        '200': {description: Found, content: {application/json: {schema: {$ref: '#/components/schemas/BackupJob'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: cancelBackupJob
      x-role: operator
      summary: Cancel a job
      responses:
        '204': {description: Done}
        default: {$ref: '#/components/responses/Problem'}
  /backup-policies:
    get:
      operationId: listBackupPolicies
      x-role: viewer
      summary: The backup policies
      responses:
        '200': {description: Found, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/BackupPolicy'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /backup-policies/{policy}:
    parameters: [{name: policy, in: path, required: true, schema: {type: string}}]
    put:
      operationId: putBackupPolicy
      x-role: administrator
      summary: Add a backup policy, or replace the one of this name
      parameters: [{$ref: '#/components/parameters/OnlyNew'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BackupPolicyChange'}
            example: {repository: nas, start: '01:00', timeZone: Asia/Shanghai, windowHours: 5}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/BackupPolicy'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteBackupPolicy
      x-role: administrator
      summary: Remove a backup policy. Its backups stay.
      responses:
        '204': {description: Done}
        default: {$ref: '#/components/responses/Problem'}
  /backup-signing-key:
    post:
      operationId: showBackupSigningKey
      x-role: administrator
      summary: Show the key with which this site signs backups. A second site needs it.
      responses:
        '200': {description: Found, content: {application/json: {schema: {type: object, required: [signingSecret], properties: {signingSecret: {type: string}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /backup-signing-key/actions/retire:
    post:
      operationId: retireBackupSigningKey
      x-role: administrator
      summary: Trust a signing key only for the backups that it has signed so far. This site's own key gets a successor.
      description: Every repository is listed first. While one can't be, nothing changes.
      requestBody: {content: {application/json: {schema: {type: object, additionalProperties: false, properties: {signingSecret: {type: string, description: "Another site's key. Without it, this site's own is retired."}}}}}}
      responses:
        '204': {description: Retired}
        default: {$ref: '#/components/responses/Problem'}
  /backup-repositories/{repository}/site-backups:
    parameters: [{name: repository, in: path, required: true, schema: {type: string}}]
    get:
      operationId: listSiteBackups
      x-role: viewer
      summary: The verified configurations and manager's backups in a repository, the newest first
      responses:
        '200': {description: Done, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/SiteBackup'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createSiteBackup
      x-role: operator
      summary: Store the configuration and the manager's latest backup, if they have changed
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '202': {description: Begun, content: {application/json: {schema: {$ref: '#/components/schemas/BackupJob'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /backup-repositories/{repository}/site-backups/{backup}/content:
    parameters: [{name: repository, in: path, required: true, schema: {type: string}}, {name: backup, in: path, required: true, schema: {type: string}}]
    get:
      operationId: downloadSiteBackup
      x-role: administrator
      summary: The file of a site backup
      responses:
        '200': {description: The file. An answer that is shorter than its Content-Length has failed., content: {application/octet-stream: {schema: {type: string, format: binary}}}}
        default: {$ref: '#/components/responses/Problem'}
  /backup-repositories/{repository}/site-backups/{backup}/actions/import:
    parameters: [{name: repository, in: path, required: true, schema: {type: string}}, {name: backup, in: path, required: true, schema: {type: string}}]
    post:
      operationId: importRecoveryPlans
      x-role: administrator
      summary: Add the recovery plans of a configuration. Plans of the same names stay as they are.
      responses:
        '200': {description: Done, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/RecoveryPlan'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /recovery-plans:
    get:
      operationId: listRecoveryPlans
      x-role: viewer
      summary: The recovery plans
      responses:
        '200': {description: Done, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/RecoveryPlan'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /recovery-plans/{plan}:
    parameters: [{name: plan, in: path, required: true, schema: {type: string}}]
    put:
      operationId: putRecoveryPlan
      x-role: administrator
      summary: Add a recovery plan, or replace the one of this name
      parameters: [{$ref: '#/components/parameters/OnlyNew'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RecoveryPlanChange'}
            example: {repository: nas, groups: [{vms: [db1]}, {vms: [web1, web2]}], networks: [business=standby]}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/RecoveryPlan'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteRecoveryPlan
      x-role: administrator
      summary: Remove a recovery plan. Its virtual machines stay, and so do their replicas, which can be recovered.
      parameters: [{name: force, in: query, description: 'Of a plan with a site: without the consent of that site, which is lost for good', schema: {type: boolean}}]
      responses:
        '204': {description: Done}
        default: {$ref: '#/components/responses/Problem'}
  /recovery-plans/{plan}/actions/drill:
    parameters: [{name: plan, in: path, required: true, schema: {type: string}}]
    post:
      operationId: drillRecoveryPlan
      x-role: operator
      summary: Start isolated copies by the plan, wait for their guest agents, and remove them
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, properties: {cluster: {type: string}}}
            example: {cluster: default}
      responses:
        '202': {description: Begun, content: {application/json: {schema: {$ref: '#/components/schemas/BackupJob'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /recovery-plans/{plan}/actions/recover:
    parameters: [{name: plan, in: path, required: true, schema: {type: string}}]
    post:
      operationId: runRecoveryPlan
      x-role: administrator
      summary: Restore and start the virtual machines in the real networks. The originals must be off.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [confirm], properties: {cluster: {type: string}, confirm: {type: string, description: The name of the plan}}}
            example: {confirm: shop}
      responses:
        '202': {description: Begun, content: {application/json: {schema: {$ref: '#/components/schemas/BackupJob'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /recovery-plans/{plan}/actions/test-failover:
    parameters: [{name: plan, in: path, required: true, schema: {type: string}}]
    post:
      operationId: testReplicas
      x-role: operator
      summary: At the standby site, start isolated copies of the replicas, wait for their guest agents, and remove them. Replication goes on.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReplicaDrill'}
            example: {keepSeconds: 600}
      responses:
        '202': {description: Begun, content: {application/json: {schema: {$ref: '#/components/schemas/Task'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /recovery-plans/{plan}/actions/pause:
    parameters: [{name: plan, in: path, required: true, schema: {type: string}}]
    post:
      operationId: pauseReplication
      x-role: administrator
      summary: At the primary site, send nothing more. Changed blocks are still tracked.
      responses:
        '204': {description: Done}
        default: {$ref: '#/components/responses/Problem'}
  /recovery-plans/{plan}/actions/resume:
    parameters: [{name: plan, in: path, required: true, schema: {type: string}}]
    post:
      operationId: resumeReplication
      x-role: administrator
      summary: At the primary site, end a pause
      responses:
        '204': {description: Done}
        default: {$ref: '#/components/responses/Problem'}
  /recovery-plans/{plan}/rpo-history:
    parameters: [{name: plan, in: path, required: true, schema: {type: string}}]
    get:
      operationId: listRpoHistory
      x-role: viewer
      summary: How old the recovery points of a plan were in each hour of the last 92 days, the newest first
      responses:
        '200': {description: Done, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/RpoHour'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /recovery-plans/{plan}/actions/verify:
    parameters: [{name: plan, in: path, required: true, schema: {type: string}}]
    post:
      operationId: verifyReplicas
      x-role: operator
      summary: At the primary site, compare replicas with their sources, and mend them. The task's warning tells what differed.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, properties: {vms: {type: array, items: {type: string}, description: 'Their names. None: all of the plan'}}}
            example: {vms: [db1]}
      responses:
        '202': {description: Begun, content: {application/json: {schema: {$ref: '#/components/schemas/Task'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /recovery-plans/{plan}/actions/switch-over:
    parameters: [{name: plan, in: path, required: true, schema: {type: string}}]
    post:
      operationId: switchOverPlan
      x-role: administrator
      summary: Shut the virtual machines down, and start them at the other site without loss. Either site takes the order. It also serves as the failback.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [confirm], properties: {confirm: {type: string, description: The name of the plan}}}
            example: {confirm: shop}
      responses:
        '202': {description: Begun, content: {application/json: {schema: {$ref: '#/components/schemas/Task'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /recovery-plans/{plan}/actions/failover:
    parameters: [{name: plan, in: path, required: true, schema: {type: string}}]
    post:
      operationId: failOverPlan
      x-role: administrator
      summary: At the standby site, start the replicas although the primary site is lost. Its latest writes are lost.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SiteFailover'}
            example: {confirm: shop, withoutProof: true}
      responses:
        '202': {description: Begun, content: {application/json: {schema: {$ref: '#/components/schemas/Task'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /recovery-plans/{plan}/actions/confirm-home:
    parameters: [{name: plan, in: path, required: true, schema: {type: string}}]
    post:
      operationId: confirmPlanHome
      x-role: administrator
      summary: At a primary site that was down and does not reach its peer, say that the peer has not taken the plan over
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [confirm], properties: {confirm: {type: string, description: The name of the plan}}}
            example: {confirm: shop}
      responses:
        '204': {description: Done}
        default: {$ref: '#/components/responses/Problem'}
  /site-leases/{lease}/actions/thaw:
    parameters: [{name: lease, in: path, required: true, description: 'The name of its plan, or the id that alarm-site-lease-unknown shows', schema: {type: string}}]
    post:
      operationId: thawGuests
      x-role: administrator
      summary: At the primary site, let guests run without their site lease until standby and witness are back. Nobody may fail over meanwhile.
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [confirm], properties: {confirm: {type: string, description: As in the path}}}
            example: {confirm: shop}
      responses:
        '200': {description: Says whether any guest was frozen, content: {application/json: {schema: {type: object, required: [result], properties: {result: {$ref: '#/components/schemas/Text'}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /recovery-reports:
    get:
      operationId: listRecoveryReports
      x-role: viewer
      summary: The ended drills, switch-overs and failovers on replicas, and the recoveries of single VMs with the name of the VM as their plan, the newest first. They last as long as the audit, also without their plan.
      parameters:
        - {name: plan, in: query, schema: {type: string}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 99999, default: 100}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/PlanRun'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /replicas:
    get:
      operationId: listReplicas
      x-role: viewer
      x-scope: cluster
      summary: The replicas at this site with their points, also those without a plan
      parameters: [{name: cluster, in: query, schema: {type: string}}]
      responses:
        '200': {description: Done, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/Replica'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /replica-retention:
    get:
      operationId: getReplicaRetention
      x-role: viewer
      summary: For how long this site keeps the points of its replicas
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/ReplicaRetention'}}}}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: changeReplicaRetention
      x-role: administrator
      summary: Change the retention of all replicas at this site. Points beyond a shorter one are deleted at once.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReplicaRetention'}
            example: {hours: 48, days: 14}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/ReplicaRetention'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/actions/seed:
    parameters: [{name: vm, in: path, required: true, schema: {type: string}}]
    post:
      operationId: seedReplica
      x-role: administrator
      summary: Fill a replica that has no point yet from a backup of its original. The first copy then sends only what differs.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [repository, backup], properties: {repository: {type: string}, backup: {type: string, description: Its id}}}
            example: {repository: nas, backup: 6f9619ff-8b86-4d01-b42d-00c04fc964ff}
      responses:
        '202': {description: Begun, content: {application/json: {schema: {$ref: '#/components/schemas/Replica'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/points:
    parameters: [{name: vm, in: path, required: true, schema: {type: string}}]
    post:
      operationId: namePoint
      x-role: administrator
      x-scope: cluster
      summary: Keep a point of a replica under a name, until it is deleted. Waits up to 60 s for its host.
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [name], properties: {name: {type: string}, point: {type: string, description: 'The id of a kept point. Default: the newest point'}}}
            example: {name: before-patch}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/KeptPoint'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/points/{point}:
    parameters:
      - {name: vm, in: path, required: true, schema: {type: string}}
      - {name: point, in: path, required: true, description: Its id, schema: {type: string}}
    delete:
      operationId: deletePoint
      x-role: administrator
      x-scope: cluster
      summary: Delete a kept point of a replica. The newest only loses its name. Waits up to 60 s for its host.
      responses:
        '204': {description: Done}
        default: {$ref: '#/components/responses/Problem'}
  /vms/{vm}/actions/recover:
    parameters: [{name: vm, in: path, required: true, schema: {type: string}}]
    post:
      operationId: recoverReplica
      x-role: administrator
      x-scope: cluster
      summary: Make an ordinary virtual machine of a replica. The rest of its plan goes on.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReplicaRecovery'}
            example: {newName: db1-friday, start: true}
      responses:
        '202': {description: Begun, content: {application/json: {schema: {$ref: '#/components/schemas/Replica'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /site-link:
    get:
      operationId: askSite
      x-role: open
      security: []
      summary: For the manager of a peer site. A sealed question opens a TLS session, whose records this route then carries.
      parameters:
        - {name: pairing, in: query, required: true, schema: {type: string}}
        - {name: question, in: query, schema: {type: string}}
        - {name: session, in: query, schema: {type: string}}
        - {name: tls, in: query, schema: {type: string}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/SealedMessage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /site-grants:
    get:
      operationId: askSiteGrants
      x-role: open
      security: []
      summary: For the hosts of a peer site, which renew their site leases. Each line is sealed with a key of the site witness.
      parameters: [{name: lines, in: query, schema: {type: string}}]
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/SiteGrants'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /peer-sites/{site}/witness:
    parameters: [{name: site, in: path, required: true, schema: {type: string}}]
    put:
      operationId: putSiteWitness
      x-role: administrator
      summary: Set the witness at a third site. It is tried at once. Both sites need the same one.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SiteWitnessChange'}
            example: {address: '127.0.0.1:1', code: 0123456789abcdef0123456789abcdef01234567}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/SiteWitness'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteSiteWitness
      x-role: administrator
      summary: Forget a site witness on which no recovery plan counts
      responses:
        '204': {description: Done}
        default: {$ref: '#/components/responses/Problem'}
  /encryption:
    get:
      operationId: getEncryption
      x-role: viewer
      summary: The state of the keys of encrypted VMs
      responses:
        '200': {description: Encryption, content: {application/json: {schema: {$ref: '#/components/schemas/Encryption'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /encryption/recovery-key:
    post:
      operationId: createRecoveryKey
      x-role: administrator
      summary: Make a recovery key
      description: It is shown this once and never stored. It counts only when it has been sent back.
      responses:
        '200': {description: RecoveryKey, content: {application/json: {schema: {$ref: '#/components/schemas/RecoveryKey'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: confirmRecoveryKey
      x-role: administrator
      summary: Confirm that a recovery key is saved
      description: It takes the place of a former one, which older copies of a datastore still need.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/TypedRecoveryKey'}}}}
      responses:
        '200': {description: Encryption, content: {application/json: {schema: {$ref: '#/components/schemas/Encryption'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /encryption/unlock:
    post:
      operationId: unlockKeys
      x-role: administrator
      summary: Open locked keys with a recovery key
      description: For a manager that has started while its key server is away, and for keys that the import of a datastore has found.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/TypedRecoveryKey'}}}}
      responses:
        '200': {description: Encryption, content: {application/json: {schema: {$ref: '#/components/schemas/Encryption'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /encryption/rotate:
    post:
      operationId: rotateKeys
      x-role: administrator
      summary: Wrap all data keys with a new key-encryption key
      description: VMs keep running. No disk is written.
      responses:
        '200': {description: Encryption, content: {application/json: {schema: {$ref: '#/components/schemas/Encryption'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /encryption/key-server:
    put:
      operationId: putKeyServer
      x-role: administrator
      summary: Keep the key-encryption key on a KMIP server
      description: A server that does not have the present key, or has revoked it, makes a new one. Every node is tried. One must work, and `keyServer.warnings` names the faults of the others.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewKeyServer'}}}}
      responses:
        '200': {description: Encryption, content: {application/json: {schema: {$ref: '#/components/schemas/Encryption'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: removeKeyServer
      x-role: administrator
      summary: Go back to a built-in key-encryption key
      responses:
        '200': {description: Encryption, content: {application/json: {schema: {$ref: '#/components/schemas/Encryption'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /peer-sites:
    get:
      operationId: listPeerSites
      x-role: viewer
      summary: The other installations of Holdfast with which this one replicates
      responses:
        '200': {description: Done, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/PeerSite'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /peer-sites/{site}:
    parameters: [{name: site, in: path, required: true, schema: {type: string}}]
    put:
      operationId: putPeerSite
      x-role: administrator
      summary: Add a peer site, or change it. The first of the two sites gets a code, which the second one needs.
      parameters: [{$ref: '#/components/parameters/OnlyNew'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PeerSiteChange'}
            example: {address: 'https://127.0.0.1:1', bytesPerSecond: 10000000}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/PeerSite'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deletePeerSite
      x-role: administrator
      summary: Forget a peer site that no recovery plan names
      responses:
        '204': {description: Done}
        default: {$ref: '#/components/responses/Problem'}
  /backup-repositories/{repository}/backups/{backup}/disks/{disk}/actions/open:
    parameters: [{name: repository, in: path, required: true, schema: {type: string}}, {name: backup, in: path, required: true, schema: {type: string}}, {name: disk, in: path, required: true, schema: {type: string}}]
    post:
      operationId: openBackupDisk
      x-role: operator
      summary: Have a host unpack a disk, so that its files can be read. It closes after 30 idle minutes.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '202': {description: Begun, content: {application/json: {schema: {$ref: '#/components/schemas/BackupJob'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /backup-repositories/{repository}/backups/{backup}/disks/{disk}/files:
    parameters: [{name: repository, in: path, required: true, schema: {type: string}}, {name: backup, in: path, required: true, schema: {type: string}}, {name: disk, in: path, required: true, schema: {type: string}}]
    get:
      operationId: listBackupFiles
      x-role: operator
      summary: A directory of an open disk
      parameters: [{name: path, in: query, description: 'Such as /part1/etc. The directory / holds the file systems.', schema: {type: string}}]
      responses:
        '200': {description: Done, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/BackupFile'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /backup-repositories/{repository}/backups/{backup}/disks/{disk}/content:
    parameters: [{name: repository, in: path, required: true, schema: {type: string}}, {name: backup, in: path, required: true, schema: {type: string}}, {name: disk, in: path, required: true, schema: {type: string}}]
    get:
      operationId: downloadBackupFile
      x-role: operator
      summary: A file of an open disk
      parameters: [{name: path, in: query, description: 'Such as /part1/etc. The directory / holds the file systems.', schema: {type: string}}]
      responses:
        '200': {description: The file. An answer that is shorter than its Content-Length has failed., content: {application/octet-stream: {schema: {type: string, format: binary}}}}
        default: {$ref: '#/components/responses/Problem'}
  /backup-status:
    get:
      operationId: getBackupStatus
      x-role: viewer
      summary: The last backup and restore test of each virtual machine under each of its policies
      responses:
        '200': {description: Found, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/BackupStatus'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /receivers:
    get:
      operationId: listReceivers
      x-role: viewer
      summary: Who gets alarms by mail, webhook or SNMP
      responses:
        '200': {description: Receivers, content: {application/json: {schema: {type: object, required: [items], properties: {items: {type: array, items: {$ref: '#/components/schemas/Receiver'}}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /receivers/{receiver}:
    parameters: [{$ref: '#/components/parameters/Receiver'}]
    get:
      operationId: getReceiver
      x-role: viewer
      summary: One receiver, and how delivery goes
      responses:
        '200': {description: Receiver, content: {application/json: {schema: {$ref: '#/components/schemas/Receiver'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: putReceiver
      x-role: administrator
      summary: Add a receiver, or replace the one of this name
      description: It is told at once of all alarms that stand and that it does not know. Password and token stay as they are when they are left out. They are forgotten when the server changes, so that no other one sees them.
      parameters: [{$ref: '#/components/parameters/OnlyNew'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReceiverChange'}
            examples:
              mail: {value: {severity: error, language: en, mail: {server: mail.example.com, username: holdfast, password: secret, from: holdfast@example.com, to: [ops@example.com]}}}
              webhook: {value: {webhook: {url: 'https://chat.example.com/hooks/1'}}}
      responses:
        '200': {description: Stored, content: {application/json: {schema: {$ref: '#/components/schemas/Receiver'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteReceiver
      x-role: administrator
      summary: Remove a receiver, and forget its password
      responses:
        '204': {description: Removed}
        default: {$ref: '#/components/responses/Problem'}
  /receivers/{receiver}/actions/test:
    parameters: [{$ref: '#/components/parameters/Receiver'}]
    post:
      operationId: testReceiver
      x-role: administrator
      summary: Send a test message now, and say what became of it
      responses:
        '200':
          description: What became of it
          content:
            application/json:
              schema:
                type: object
                required: [delivered, problem]
                properties: {delivered: {type: boolean}, problem: {type: string, description: What the server or the network said; empty when it was delivered}}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/selftest:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    get:
      operationId: getSelftest
      x-role: viewer
      x-scope: cluster
      summary: The report of the cluster's latest self-test; 404 if there was none
      responses:
        '200': {description: The report, content: {application/json: {schema: {$ref: '#/components/schemas/Selftest'}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: beginSelftest
      x-role: administrator
      summary: Open the report of a self-test, which the caller runs
      description: |
        For `holdfast selftest`. Refused while another self-test of the cluster runs. The new report takes over the objects that the former one has left.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                cleanUp: {type: boolean, default: false, description: 'The caller only deletes those objects, and the former results stay'}
            examples:
              whole: {value: {cleanUp: false}}
      responses:
        '201': {description: The report, content: {application/json: {schema: {$ref: '#/components/schemas/Selftest'}}}}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: advanceSelftest
      x-role: administrator
      summary: Add to the report of a running self-test
      description: A self-test that has sent nothing for 30 s counts as interrupted.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [id]
              properties:
                id: {type: string}
                step: {$ref: '#/components/schemas/SelftestStep'}
                objects: {type: array, items: {$ref: '#/components/schemas/SelftestObject'}, description: Replaces the list}
                end: {type: string, enum: [finished, interrupted]}
            examples:
              end: {value: {id: 5f0c6d0e-4a57-4b0b-9d55-0d7a3c1e9b21, end: finished}}
      responses:
        '200': {description: The report, content: {application/json: {schema: {$ref: '#/components/schemas/Selftest'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/drills:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    get:
      operationId: listDrills
      x-role: viewer
      x-scope: cluster
      summary: The reports of drills, newest first, and the schedules
      responses:
        '200': {description: Reports and schedules, content: {application/json: {schema: {$ref: '#/components/schemas/Drills'}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: beginDrill
      x-role: administrator
      summary: Cause a real failover. Refused unless each affected VM has the tag allow-drill and the cluster is well
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/DrillTarget'}
            examples:
              vm: {value: {kind: vm, target: vm1}}
      responses:
        '202': {description: The report so far, content: {application/json: {schema: {$ref: '#/components/schemas/Drill'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/drills/preview:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    post:
      operationId: previewDrill
      x-role: administrator
      summary: What a drill would expect, or its refusal. Nothing is changed
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/DrillTarget'}
            examples:
              vm: {value: {kind: vm, target: vm1}}
      responses:
        '200': {description: The expectation, content: {application/json: {schema: {$ref: '#/components/schemas/Drill'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/drill-schedules:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    post:
      operationId: scheduleDrill
      x-role: administrator
      summary: Have a drill begin by itself. All checks are made at that time
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewDrillSchedule'}
            examples:
              vm: {value: {kind: vm, target: vm1, first: '2027-03-07T02:00:00Z', everyDays: 28}}
      responses:
        '201': {description: The schedule, content: {application/json: {schema: {$ref: '#/components/schemas/DrillSchedule'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/drill-schedules/{schedule}:
    parameters:
      - {$ref: '#/components/parameters/Cluster'}
      - {name: schedule, in: path, required: true, schema: {type: string}}
    delete:
      operationId: unscheduleDrill
      x-role: administrator
      summary: Remove a schedule. A drill that has begun goes on
      responses:
        '204': {description: Removed}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/forecast:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    get:
      operationId: getForecast
      x-role: viewer
      x-scope: cluster
      summary: The downtime to expect in a year, and the three changes that would help most
      description: Can take several seconds. Refused with 409 during a failover.
      responses:
        '200': {description: The forecast, content: {application/json: {schema: {$ref: '#/components/schemas/Forecast'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /clusters/{cluster}/availability:
    parameters: [{$ref: '#/components/parameters/Cluster'}]
    get:
      operationId: getAvailability
      x-role: viewer
      x-scope: cluster
      summary: The recorded downtime of each virtual machine in one month, with its causes
      description: Only what a manager has seen counts. `holdfast help availability` lists what is not measured.
      parameters:
        - {name: month, in: query, required: false, schema: {type: string}, description: YYYY-MM; the present month if left out}
        - {name: zone, in: query, required: false, schema: {type: string, default: UTC}, description: The time zone in which the month begins and ends}
      responses:
        '200': {description: The report, content: {application/json: {schema: {$ref: '#/components/schemas/Availability'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /readiness:
    get:
      operationId: getReadiness
      x-role: viewer
      x-scope: cluster
      summary: What protects the virtual machines and what does not, line by line, judged at this moment
      parameters: [{$ref: '#/components/parameters/InCluster'}]
      responses:
        '200': {description: Readiness, content: {application/json: {schema: {$ref: '#/components/schemas/Readiness'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /management:
    get:
      operationId: getManagement
      x-role: viewer
      summary: Both management nodes, their services, the virtual IP, the database, arbiter and gateway, and the history of switch-overs
      description: |
        A standby answers this, `/status`, `/openapi.yaml`, `/metrics` and the console's files itself. Every other request it refuses with 503 and code `not-leader`, which names the node that leads:
        nobody reads or writes an old state through it.
      responses:
        '200': {description: The management plane, content: {application/json: {schema: {$ref: '#/components/schemas/ManagementStatus'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /management/ha:
    get:
      operationId: getHa
      x-role: administrator
      summary: Whether this is a single node or one of a pair, and how far the last set-up is
      description: Answered only to programs on the node itself, over its loopback, as are all paths below `/management/ha`. Root's command line may also read it from another management node. Every manager answers it, one that is being set up too; while it is restarted there is no answer for some seconds.
      responses:
        '200': {description: State of the set-up, content: {application/json: {schema: {$ref: '#/components/schemas/HaStatus'}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: enableHa
      x-role: administrator
      summary: Make this single node the first of a pair
      description: |
        On the other machine `holdfast-supervisor join --address ADDRESS` must wait, and on the arbiter's `holdfast-supervisor join --arbiter --address ADDRESS`; each prints a code.
        Everything that could not end well is looked for first; with `preview` nothing else is done. Refused with 409 otherwise, all reasons with their remedies in the detail, and nothing is changed anywhere.
        Then 202: it goes on by itself, the manager is restarted meanwhile, and GET tells how far it is. When a step fails everything is undone and this node serves alone as before.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [peer, code, vip, arbiter]
              properties:
                peer: {type: string, description: 'Address of the other machine on the management network'}
                code: {type: string, description: What the other machine has printed}
                vip: {type: string, description: 'Virtual IP with the length of the network', examples: [10.0.0.10/24]}
                arbiter: {type: string, description: 'Host (name or id) whose agent runs it, or the address of a machine of its own; neither of the two nodes'}
                arbiterCode: {type: string, description: 'What the arbiter''s machine has printed; left out for a host whose agent runs it'}
                gateway: {type: string, description: 'Address to try as evidence of a node''s own isolation; default: the default route''s'}
                preview: {type: boolean, default: false}
            examples:
              preview: {value: {peer: 10.0.0.12, code: 0123456789abcdef-0123456789abcdef0123456789abcdef, vip: 10.0.0.10/24, arbiter: 10.0.0.13, arbiterCode: 0123456789abcdef-0123456789abcdef0123456789abcdef, preview: true}}
      responses:
        '200': {description: 'The plan, and what speaks against it', content: {application/json: {schema: {$ref: '#/components/schemas/HaPreview'}}}}
        '202': {description: It has begun, content: {application/json: {schema: {$ref: '#/components/schemas/HaStatus'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /management/ha/disable:
    post:
      operationId: disableHa
      x-role: administrator
      summary: Make the node that leads a single one again
      description: Both managers stop, the state is copied into the embedded database and every row compared, then this node's manager leads alone at the node's own address. When a step before that fails, the pair goes on.
      requestBody:
        required: false
        content:
          application/json:
            schema: {type: object, properties: {withoutPeer: {type: boolean, default: false, description: The other node is lost for good and is left out}}}
            examples:
              both: {value: {}}
      responses:
        '202': {description: It has begun, content: {application/json: {schema: {$ref: '#/components/schemas/HaStatus'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /management/arbiter:
    get:
      operationId: getArbiter
      x-role: viewer
      summary: Where the arbiter runs, since when and why, and which hosts could take it
      description: Every manager answers it, a standby too.
      responses:
        '200': {description: The arbiter, content: {application/json: {schema: {$ref: '#/components/schemas/ArbiterState'}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: enableArbiter
      x-role: administrator
      summary: Put the arbiter on a hypervisor host, or move it there; the host's agent runs it
      description: |
        Stored first, then every agent is told; one starts it, all others end theirs. Refused with 409, with the remedy, when the host can't take it (`arbiter-on-node`, `arbiter-host-silent`, `arbiter-host-worked-on`, `arbiter-not-installed`), while not both databases
        are primary (`arbiter-not-now`), while one that no agent runs is counted (`arbiter-elsewhere`), and of a single node (`arbiter-no-pair`). With `preview` nothing is done. `group` is for the set-up of a pair alone.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [host]
              properties:
                host: {type: string, description: Name or id}
                preview: {type: boolean, default: false}
                group: {type: object, required: [nodes, name], properties: {nodes: {type: array, items: {type: string}, description: 'address:port of both databases'' group communication'}, name: {type: string}, options: {type: string}}}
            examples:
              preview: {value: {host: host1, preview: true}}
      responses:
        '200':
          description: What would be done and what speaks against it
          content: {application/json: {schema: {$ref: '#/components/schemas/ArbiterPreview'}}}
        '202':
          description: The agents are told; or it is there already, and its state is the answer
          content: {application/json: {schema: {anyOf: [{$ref: '#/components/schemas/ArbiterHost'}, {$ref: '#/components/schemas/ArbiterState'}]}}}
        default: {$ref: '#/components/responses/Problem'}
  /management/arbiter/disable:
    post:
      operationId: disableArbiter
      x-role: administrator
      summary: End the arbiter that a host's agent runs; without a spare vote the loss of one node stops writes
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: false
        content:
          application/json:
            schema: {type: object, properties: {preview: {type: boolean, default: false}}}
            examples:
              preview: {value: {preview: true}}
      responses:
        '200': {description: What it would mean, content: {application/json: {schema: {type: object, properties: {from: {type: string}, text: {$ref: '#/components/schemas/Translations'}}}}}}
        '202': {description: The agents are told, content: {application/json: {schema: {type: object, properties: {from: {type: string, description: Host on which it ends}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /management/nodes:
    post:
      operationId: addNode
      x-role: administrator
      summary: Make a spare one more management node
      description: The spare gets every key and a full copy of the database, and starts its manager. `healing.replacement` of GET /management tells how far it is. Refused unless all nodes serve, and with five nodes. Answered only to programs of the node itself.
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [spare], properties: {spare: {type: string, description: Name or address of a spare that is ready}}}
            examples:
              host: {value: {spare: server4}}
      responses:
        '202': {description: It has begun, content: {application/json: {schema: {$ref: '#/components/schemas/Healing'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /management/nodes/{name}:
    parameters: [{name: name, in: path, required: true, schema: {type: string}, description: Name or address of a management node}]
    delete:
      operationId: removeNode
      x-role: administrator
      summary: Retire one of more than two management nodes
      description: It can never lead again. As soon as it answers, it erases its database and keys, and becomes a spare. Refused for the node that leads. Answered only to programs of the node itself.
      responses:
        '202': {description: It is retired, content: {application/json: {schema: {$ref: '#/components/schemas/Healing'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /management/spares:
    post:
      operationId: addSpare
      x-role: administrator
      summary: Allow a machine to take the place of a lost management node
      description: The machine waits (`holdfast-supervisor spare`), and is checked as the second node was. It gets nothing before a node is lost. Answered only to programs of the node itself.
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [address, code], properties: {address: {type: string}, code: {type: string, description: What the machine has printed}}}
            examples:
              host: {value: {address: 10.77.1.14, code: 0123456789abcdef-0123456789abcdef0123456789abcdef}}
      responses:
        '201': {description: The spares, content: {application/json: {schema: {$ref: '#/components/schemas/Healing'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /management/spares/{name}:
    parameters: [{name: name, in: path, required: true, schema: {type: string}, description: 'Name or address of a spare, or the address of a retired node'}]
    delete:
      operationId: removeSpare
      x-role: administrator
      summary: Forget a spare, or a retired node
      description: Refused while the spare is becoming a node, and while it answers and has not erased what it got.
      responses:
        '200': {description: The spares, content: {application/json: {schema: {$ref: '#/components/schemas/Healing'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /management/healing:
    patch:
      operationId: changeHealing
      x-role: administrator
      summary: Set how long a management node must be lost before a spare takes its place
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [afterSeconds], properties: {afterSeconds: {type: integer, description: '10 to 86400; 0: never'}}}
            examples:
              slowServers: {value: {afterSeconds: 600}}
      responses:
        '200': {description: The spares, content: {application/json: {schema: {$ref: '#/components/schemas/Healing'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /management/ha/upgrade:
    post:
      operationId: upgradeHa
      x-role: administrator
      summary: Bring both nodes to another version, one after the other, while they serve
      description: |
        First it is looked whether it could end well (both nodes fit and in sync, the arbiter there, room, a version that knows the database's schema); with `preview` nothing else is done. Refused with 409 otherwise, all reasons with their remedies in the detail, and nothing is changed.
        Then 202: the archive goes to both nodes and is checked there, the standby changes, takes over, and the other node changes. A node that does not become fit with the new version is put back; the one that leads is never touched before the other one has taken over. GET /management/ha tells how far it is.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [archive]
              properties:
                archive: {type: string, description: 'Path, on the node that leads, of the holdfast-VERSION.tar.gz of the new version'}
                preview: {type: boolean, default: false}
            examples:
              preview: {value: {archive: /root/holdfast-0.2.0.tar.gz, preview: true}}
      responses:
        '200': {description: 'The plan, and what speaks against it', content: {application/json: {schema: {$ref: '#/components/schemas/HaPreview'}}}}
        '202': {description: It has begun, content: {application/json: {schema: {$ref: '#/components/schemas/HaStatus'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /management/switch-over:
    post:
      operationId: switchOver
      x-role: administrator
      summary: Hand the leadership to the other node; no command is lost
      description: |
        Requests that are under way are finished, then the leadership is given up and the other node takes it at once. Refused with 409 when there is no other node (`no-peer`) or when it is not known to be ready (`peer-not-ready`); `force` leaves the latter check out.
        The event streams end; clients come back through the virtual IP.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: false
        content:
          application/json:
            schema: {type: object, properties: {force: {type: boolean, default: false}}}
            examples:
              planned: {value: {}}
      responses:
        '202': {description: The leadership is being given up, content: {application/json: {schema: {type: object, required: [from, epoch], properties: {from: {type: string, description: 'Name of the node that gives up'}, epoch: {type: integer, description: 'Its epoch; the other node leads in a higher one'}}}}}}
        default: {$ref: '#/components/responses/Problem'}
components:
  securitySchemes:
    key: {type: http, scheme: bearer, description: "A token, or what root on a management node reads in `root.key`"}
    session: {type: apiKey, in: cookie, name: holdfast-session}
  parameters:
    CountProtected: {name: countProtected, in: query, required: false, schema: {type: boolean, default: true}, description: 'False leaves `vms.protected` out of the status, which saves judging every VM'}
    Account: {name: account, in: path, required: true, schema: {type: string}, description: Its name}
    IdempotencyKey: {name: Idempotency-Key, in: header, required: false, schema: {type: string, maxLength: 200}}
    OnlyNew: {name: If-None-Match, in: header, required: false, schema: {type: string, enum: ['*']}, description: 'Only add. A name that is taken gets 409 with the code `name-taken`, and nothing is replaced'}
    Cluster: {name: cluster, in: path, required: true, schema: {type: string}, description: Name or id}
    Host: {name: host, in: path, required: true, schema: {type: string}, description: Name or id}
    Datastore: {name: datastore, in: path, required: true, schema: {type: string}, description: Name or id}
    Volume: {name: volume, in: path, required: true, schema: {type: string}, description: Name or id}
    Snapshot: {name: snapshot, in: path, required: true, schema: {type: string}, description: Name or id}
    Vm: {name: vm, in: path, required: true, schema: {type: string}, description: Name or id}
    Receiver: {name: receiver, in: path, required: true, schema: {type: string, maxLength: 40}, description: Its name}
    InCluster: {name: cluster, in: query, required: false, schema: {type: string}, description: Only this cluster (name or id)}
    Search: {name: search, in: query, required: false, schema: {type: string}, description: Only those whose name or display name holds this text in any case}
    PageSize: {name: limit, in: query, required: false, schema: {type: integer, minimum: 1, maximum: 1000}, description: At most so many; all when it is left out}
    PageAfter: {name: after, in: query, required: false, schema: {type: string}, description: The field next of the page before}
    PageFrom: {name: from, in: query, required: false, schema: {type: integer, minimum: 0}, description: Orders by name and leaves out so many; not with after}
    Since: {name: since, in: query, required: false, schema: {type: string, format: date-time}, description: Only those of this instant or later}
    Until: {name: until, in: query, required: false, schema: {type: string, format: date-time}, description: Only those before this instant}
    Limit: {name: limit, in: query, required: false, schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
  responses:
    Problem:
      description: What was asked, what is wrong, what to do
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
  schemas:
    Volume:
      type: object
      required: [id, name, datastore, file, image, format, sizeBytes, stage, sha256, progress, vms]
      properties:
        warnings: {type: array, items: {$ref: '#/components/schemas/Text'}, description: 'Of a file that this manager has just received: why a guest may not be able to use it'}
        id: {type: string}
        name: {type: string}
        displayName: {type: string, description: 'As people write it; without one, the name'}
        datastore: {$ref: '#/components/schemas/Reference'}
        file: {type: string, description: Its name in the datastore's directory; no other volume ever has it}
        encrypted: {type: boolean}
        image: {type: boolean, description: 'Only read: a disc, or an image of which disks are made'}
        format: {type: string, enum: [raw, qcow2]}
        sharing: {$ref: '#/components/schemas/Sharing'}
        sizeBytes: {type: integer}
        stage: {type: string, enum: [creating, ready, deleting], description: 'Only `ready` ones can be used. What broke off stays `creating` or `deleting` until it is deleted.'}
        usedBytes: {type: integer, description: 'Only in a list with `usage`: what it takes of its datastore, with its snapshots. Absent on Ceph, and until a host has told it'}
        sha256: {type: [string, 'null'], description: Of what was uploaded}
        progress:
          type: [object, 'null']
          description: While it is being made of something else; VMs that have it wait
          required: [percent, failure]
          properties:
            percent: {type: integer}
            usable: {type: boolean, description: 'Its VM does not wait: it reads from its backup what the volume lacks. The copy goes on only while the VM runs.'}
            failure: {type: [object, 'null'], description: 'Why the last try failed; the next one follows, until it is deleted', required: [code, text], properties: {code: {type: string}, text: {$ref: '#/components/schemas/Translations'}}}
        vms: {type: array, items: {$ref: '#/components/schemas/Reference'}, description: VMs that have it}
        moved: {type: boolean, description: Its data have lain elsewhere. Name and id have come along.}
        formerNames: {type: array, items: {type: string}, description: 'Names and ids that it had before or during a move. They still find it, unless another volume has them.'}
        secret: {type: boolean, description: 'It holds the cloud-init data, the firmware or the Windows passwords of a VM. It cannot be downloaded, copied, or made a disk or a disc.'}
        replaced: {type: boolean, description: 'It is the copy that a move has left. A VM gets it only with `allowReplaced`.'}
        replacedBy: {$ref: '#/components/schemas/Reference', description: 'Of such a copy: the volume with its data, while that exists'}
        firstSizeBytes: {type: integer, description: 'Only of one that has grown: its size before'}
        leftoverSnapshots: {type: array, items: {type: string}, description: 'Names of snapshots of a deleted VM that still take room in it. A VM inherits them when it has all their volumes, and the same first disk. They go with the volume, or by its action `delete-snapshots`.'}
        template:
          type: object
          description: Only of an image that was made of a VM. A new VM whose first disk begins with it gets this, unless its request names something else.
          required: [cpuCores, memoryBytes, hardware]
          properties:
            cpuCores: {type: integer}
            memoryBytes: {type: integer}
            hardware: {$ref: '#/components/schemas/Hardware'}
            cluster: {type: string, description: The id of the cluster in which it can be deployed}
            networks: {type: array, items: {type: string}, description: One for each network adapter}
            version: {type: string, maxLength: 64, description: 'Any text, such as `2027.01`'}
            notes: {type: string, maxLength: 4000}
            tags: {type: array, items: {type: string}, description: 'Every VM that is deployed gets them'}
            deprecated: {type: boolean, description: 'A deployment gets a warning'}
            vmCount: {type: integer, description: The VMs that were deployed from it and that the caller sees}
            otherDisks: {type: array, items: {$ref: '#/components/schemas/TemplateDisk'}, description: The image itself is the first disk}
        partOf: {$ref: '#/components/schemas/Reference', description: 'The template of which it is a disk or the firmware, and with which it is deleted'}
        taskId: {type: string, description: Only in an answer that begins a task}
    TemplateDisk:
      type: object
      required: [id, name, sizeBytes, ready]
      properties:
        id: {type: string, description: Of its volume}
        name: {type: string}
        sizeBytes: {type: integer}
        ready: {type: boolean, description: The copy is whole}
    CustomizationState:
      type: object
      required: [state]
      properties:
        state: {type: string, enum: [none, waiting, late, done, failed], description: '`late` and `failed` raise an alarm. `done` becomes `none` after an hour.'}
        text: {$ref: '#/components/schemas/Text'}
    Customization:
      type: object
      description: 'Gives an installed guest its own identity at its first start. Linux needs qemu-guest-agent. A VM whose hardware says `windows` gets an answer file, and must have been generalized by sysprep. Not together with `cloudInit`.'
      properties:
        hostName: {type: string, description: 'Default: the VM''s name. At most 15 characters for Windows'}
        domain: {type: string, description: 'Linux: its DNS domain. Windows: the Active Directory domain that it joins'}
        network:
          type: object
          description: 'Of the first network adapter; default: DHCP. The others get DHCP.'
          required: [address]
          properties:
            address: {type: string, examples: [192.0.2.10/24]}
            gateway: {type: string}
            nameServers: {type: array, items: {type: string}}
        adminPassword: {type: string, description: 'Windows: of the account Administrator'}
        workgroup: {type: string, description: 'Windows: instead of a domain'}
        domainUser: {type: string, description: 'Windows: who may join it to the domain'}
        domainPassword: {type: string}
        organizationalUnit: {type: string, examples: ['OU=Servers,DC=example,DC=com']}
        locale: {type: string, description: 'Windows: language, region and keyboard. Without it, Setup asks', examples: [en-US]}
        productKey: {type: string, description: Windows}
        timeZone: {type: string, description: 'Windows: as "tzutil /l" lists it', examples: [China Standard Time]}
        localUser: {type: string, description: 'Windows: a further local administrator. A desktop edition without a domain needs one'}
        localPassword: {type: string, description: Of that user}
    BackupRepository:
      type: object
      required: [name, location, appendOnly]
      properties:
        name: {type: string}
        location: {type: string}
        appendOnly: {type: boolean}
        readBackDays: {type: integer}
        region: {type: string}
        bucketLookup: {type: string}
        readBack:
          type: object
          required: [wholeBefore, checkedAt, failure, damage, damagedBackups, repairedAt]
          properties:
            wholeBefore: {type: [string, 'null'], format: date-time, description: All data of the backups before this instant have been read back}
            checkedAt: {type: [string, 'null'], format: date-time}
            failure: {type: string, description: 'Why the last check broke off; empty: it did not'}
            damage: {type: string, description: 'What would spoil later backups, and why it is not repaired; empty: nothing'}
            damagedBackups: {type: integer}
            repairedAt: {type: [string, 'null'], format: date-time}
    BackupRepositoryChange:
      type: object
      required: [location, password]
      properties:
        location: {type: string, description: 'A directory, s3:URL or rest:URL, without a login'}
        password: {type: string, description: 'Encrypts the repository; 8 to 500 characters'}
        login: {type: string, description: 'Access key of S3, or user of a REST server'}
        loginSecret: {type: string}
        signingSecret: {type: string, description: 'The signing key of another site whose backups are in the repository'}
        appendOnly: {type: boolean, description: 'Holdfast deletes nothing there'}
        readBackDays: {type: integer, minimum: 0, maximum: 90, description: 'All data are read back in so many days. 0: only on request. Default 7'}
        region: {type: string, description: 'Of S3. Empty: restic finds it out'}
        bucketLookup: {type: string, description: 'Of S3: dns or path. Empty: restic chooses'}
    BackupPolicyChange:
      type: object
      required: [repository]
      properties:
        repository: {type: string}
        tag: {type: string, description: 'Empty: all virtual machines'}
        start: {type: string, description: 'Time of day. Default 01:00'}
        timeZone: {type: string, description: 'Default UTC'}
        everyHours: {type: integer, minimum: 1, maximum: 24, description: 'A divisor of 24. Default 24'}
        windowHours: {type: integer, minimum: 1, maximum: 24, description: 'So long after each start, backups may begin. Default everyHours'}
        keepLast: {type: integer, minimum: 1, maximum: 999, description: 'Default 3'}
        keepDaily: {type: integer, minimum: 0, maximum: 999, description: 'Default 7'}
        keepWeekly: {type: integer, minimum: 0, maximum: 999, description: 'Default 4'}
        keepMonthly: {type: integer, minimum: 0, maximum: 999, description: 'Default 6'}
        keepYearly: {type: integer, minimum: 0, maximum: 999, description: 'Default 0'}
        keepDeletedDays: {type: integer, minimum: 0, maximum: 9999, description: 'So long after a person has deleted it, a VM loses the backups of this policy. Default 0: never'}
        bytesPerSecond: {type: integer, format: int64, description: 'For each backup, at least 1 MiB. 0: no limit'}
        testEveryDays: {type: integer, minimum: 0, maximum: 365, description: '0: no restore tests'}
    BackupPolicy:
      type: object
      required: [name, repository, tag, start, timeZone, everyHours, windowHours, keepLast, keepDaily, keepWeekly, keepMonthly, keepYearly, bytesPerSecond, testEveryDays]
      properties:
        warnings: {type: array, items: {$ref: '#/components/schemas/Text'}, description: Only in the answer to a change that leaves VMs without any policy}
        name: {type: string}
        repository: {type: string}
        tag: {type: string}
        start: {type: string}
        timeZone: {type: string}
        everyHours: {type: integer}
        windowHours: {type: integer}
        keepLast: {type: integer}
        keepDaily: {type: integer}
        keepWeekly: {type: integer}
        keepMonthly: {type: integer}
        keepYearly: {type: integer}
        keepDeletedDays: {type: integer}
        bytesPerSecond: {type: integer, format: int64}
        testEveryDays: {type: integer}
    BackupJob:
      type: object
      required: [id, kind, repository, vm, queuedAt, stage, percent, failure]
      properties:
        id: {type: string}
        backupId: {type: string, description: 'Of the backup that it makes. That is the id of the job, unless a new leader has repeated it'}
        kind: {type: string, enum: [backup, prune, cleanup, test, site, drill, recovery, open, check, pin]}
        repository: {type: string}
        vm: {type: string, description: 'Name, or empty'}
        queuedAt: {type: [string, 'null'], format: date-time}
        stage: {type: string, enum: [waiting, running, done, failed]}
        percent: {type: integer}
        failure: {type: string, description: 'In the language of `Accept-Language`; empty: none'}
        warning: {type: string, description: 'What a person must know although the job has succeeded; empty: nothing'}
        taskId: {type: string, description: Only in an answer that begins a task}
    BackupStatus:
      type: object
      required: [vm, policy, recent, takenAt, failure, testedAt, testFailure]
      properties:
        vm: {$ref: '#/components/schemas/Reference'}
        policy: {type: string, description: 'Empty: no policy covers it'}
        recent: {type: boolean, description: 'It has a backup, and the next one is not overdue'}
        readBack: {type: boolean, description: 'One of its backups has been read back, and the repository needs no repair'}
        takenAt: {type: [string, 'null'], format: date-time}
        failure: {type: string}
        testedAt: {type: [string, 'null'], format: date-time}
        testFailure: {type: string}
    VmBackup:
      type: object
      required: [id, vm, takenAt, policy, frozen, incremental, damaged, verified, readBytes, disks]
      properties:
        id: {type: string}
        vm: {$ref: '#/components/schemas/Reference'}
        takenAt: {type: [string, 'null'], format: date-time}
        policy: {type: string, description: 'Empty: a person asked for it'}
        frozen: {type: boolean, description: 'The guest agent froze the file systems'}
        incremental: {type: boolean}
        damaged: {type: boolean, description: 'The repository lacks a layer, or a check has found it spoilt'}
        readBack: {type: boolean, description: 'All its data have been read back'}
        encrypted: {type: boolean, description: 'It is of an encrypted VM, and is restored into encrypted volumes'}
        verified: {type: boolean, description: 'This site or a trusted one has signed it'}
        lineage: {type: string, description: 'The same for a virtual machine and all that are restored in its place'}
        presentName: {type: string, description: 'What that virtual machine is named now; empty: it does not exist here'}
        presentDisplayName: {type: string, description: The same as people write it}
        readBytes: {type: integer, format: int64}
        disks: {type: array, items: {type: object, required: [id, sizeBytes], properties: {id: {type: string}, sizeBytes: {type: integer, format: int64}}}}
    BackupFile:
      type: object
      required: [name, directory, sizeBytes]
      properties:
        name: {type: string}
        directory: {type: boolean}
        sizeBytes: {type: integer, format: int64}
    SiteBackup:
      type: object
      required: [id, kind, takenAt, sizeBytes, thisSite]
      properties:
        id: {type: string}
        kind: {type: string, enum: [configuration, manager]}
        takenAt: {type: [string, 'null'], format: date-time}
        sizeBytes: {type: integer, format: int64}
        thisSite: {type: boolean}
    SealedMessage: {type: object, required: [sealed], properties: {sealed: {type: string, description: 'Empty: no peer site here has these keys'}}}
    SiteGrants: {type: object, required: [lines], properties: {lines: {type: string}}}
    SiteWitnessChange:
      type: object
      required: [address]
      properties:
        address: {type: string, description: 'As managers and hosts reach it. Default port: 7440'}
        code: {type: string, description: 'From its file /var/lib/holdfast-witness/code. Default: the present one'}
    SiteWitness:
      type: object
      required: [address, reachable, problem]
      properties:
        address: {type: string}
        reachable: {type: boolean, description: From this manager}
        problem: {oneOf: [{$ref: '#/components/schemas/Text'}, {type: 'null'}]}
    PeerSiteChange:
      type: object
      description: What is left out stays
      properties:
        address: {type: string, description: 'Of its console, such as https://10.2.0.10:7480. A new site needs it'}
        code: {type: string, description: 'What the other site has given. Without it, the answer tells one'}
        newCode: {type: boolean, description: 'Drops all keys of the pairing. Nothing is replicated until the other site has the code in the answer'}
        cluster: {type: string, description: 'Takes the replicas of new plans here. Default: the only one'}
        subnet: {type: string, description: 'In which the hosts here receive, such as 10.9.0.0/24. Empty: the management network'}
        bytesPerSecond: {type: integer, format: int64, description: 'For all that this site sends there. 0: no limit'}
    PeerSite:
      type: object
      required: [name, address, cluster, subnet, bytesPerSecond, state, version, heardAt, problem]
      properties:
        name: {type: string}
        address: {type: string}
        cluster: {type: string}
        subnet: {type: string}
        bytesPerSecond: {type: integer, format: int64}
        state: {type: string, enum: [pairing, connected, unreachable]}
        witness: {$ref: '#/components/schemas/SiteWitness'}
        version: {type: string, description: 'Of its Holdfast. Empty: not known'}
        ownName: {type: string, description: 'What it calls this site. Empty: not known'}
        networks: {type: array, items: {type: string}, description: 'The first 200 of its cluster for replicas, as last heard'}
        datastores: {type: array, items: {type: string}, description: Likewise}
        heardAt: {type: [string, 'null'], format: date-time}
        problem: {oneOf: [{$ref: '#/components/schemas/Text'}, {type: 'null'}]}
        code: {type: string, description: 'Only in the answer to a change without a code, until the sites are paired. It is valid for a day'}
    ReplicaDrill:
      type: object
      properties:
        before: {type: string, format: date-time, description: 'Each VM takes its last point up to this instant. Default: the newest'}
        keepSeconds: {type: integer, description: 'The copies stay so long, or until the task is cancelled; 0 to 86400. Default 0'}
    SiteFailover:
      type: object
      required: [confirm]
      properties:
        confirm: {type: string, description: The name of the plan}
        before: {type: string, format: date-time, description: 'Each VM takes its last point up to this instant. Default: the newest; in a repeated failover, the point of the last attempt'}
        withoutProof: {type: boolean, description: 'The person has made sure that the VMs at the primary site are off. Needed while failoverProof is none'}
    Replica:
      type: object
      required: [id, name, plan, site, whole, points, kept]
      properties:
        id: {type: string}
        name: {type: string}
        plan: {type: string, description: 'Empty: it has none'}
        site: {type: string, description: 'Of its original. Empty: not known'}
        whole: {type: boolean, description: 'Its disks can start as they are, and it has no other points'}
        points: {type: array, description: 'The known ones, the oldest first', items: {type: string, format: date-time}}
        allSince: {type: string, format: date-time, description: 'The replica has every point from then on. Absent: it keeps no history'}
        history: {type: object, description: Only while it has a plan, required: [points, sizeBytes, budgetBytes], properties: {points: {type: integer, description: From allSince on}, sizeBytes: {type: integer, format: int64}, budgetBytes: {type: integer, format: int64}}}
        kept: {type: array, description: 'Those of them that no newer one overwrites', items: {$ref: '#/components/schemas/KeptPoint'}}
        taskId: {type: string, description: Only in the answer to an order}
    KeptPoint:
      type: object
      required: [id, at, name]
      properties:
        id: {type: string}
        at: {type: string, format: date-time}
        name: {type: string, description: 'Empty: it has none, and expires'}
    ReplicaRetention:
      type: object
      properties:
        hours: {type: integer, minimum: 1, maximum: 72, x-check-range: true, description: Of hourly points}
        days: {type: integer, minimum: 0, maximum: 31, x-check-range: true, description: Of daily points}
        minutes: {type: integer, minimum: 0, maximum: 60, x-check-range: true, description: Of all points}
        budgetBytes: {type: integer, format: int64, description: 'For the history of each replica. 0: the size of its disks, and 64 GiB at least'}
    SnapshotHistory:
      type: object
      description: The recovery points that a VM had as a replica. A revert with `before` reaches them.
      required: [allSince, kept]
      properties:
        allSince: {type: string, format: date-time, description: It has every point from then until the replication ended}
        kept: {type: array, description: Their ids are empty, items: {$ref: '#/components/schemas/KeptPoint'}}
    RpoHour:
      type: object
      required: [startAt, rpoSeconds, worstAgeMillis, missedMillis, watchedMillis]
      properties:
        startAt: {type: string, format: date-time}
        rpoSeconds: {type: integer}
        worstAgeMillis: {type: [integer, 'null'], format: int64, description: 'Of any VM; null: none had a point'}
        missedMillis: {type: integer, format: int64, description: 'For so long a VM had no point, or one that was older than the RPO'}
        watchedMillis: {type: integer, format: int64, description: Nothing is known of the rest of the hour}
    ReplicaRecovery:
      type: object
      properties:
        before: {type: string, format: date-time, description: 'It takes its last point up to this instant. Default: the newest'}
        newName: {type: string, description: 'It becomes a new VM with disconnected network adapters. Default: it takes the place of its original'}
        withoutProof: {type: boolean, description: 'The person has made sure that the original is off, and stays off'}
        start: {type: boolean}
    PlanReplication:
      type: object
      required: [role, home, homeProof, failoverProof, startsHeld, rpoMet, ageMillis, problems, vms, runs]
      properties:
        role: {type: string, enum: [primary, standby], description: Of this site}
        home: {type: integer, format: int64, description: Grows with each switch-over and failover}
        homeProof: {type: string, description: 'By which this site has become the primary; empty at a standby', examples: [first, given-away, witness, person]}
        failoverProof: {type: string, description: 'Which proof a failover could have that the primary site has stopped', examples: [witness, none]}
        startsHeld: {type: boolean, description: 'This primary site starts nothing until its peer or a person confirms its home'}
        rpoMet: {type: boolean}
        ageMillis: {type: [integer, 'null'], format: int64, description: 'The highest of its VMs; null: one has no point'}
        problems: {type: array, items: {$ref: '#/components/schemas/Text'}}
        warnings: {type: array, items: {$ref: '#/components/schemas/Text'}, description: 'Unused mappings, and replicas without a folder. They raise no alarm'}
        vms: {type: array, items: {$ref: '#/components/schemas/ReplicatedVm'}}
        runs: {type: array, description: 'The latest ten, the newest first', items: {$ref: '#/components/schemas/PlanRun'}}
    ReplicatedVm:
      type: object
      required: [name, id, stage, percent, pointAt, ageMillis, backlogBytes, sentBytes, comparedBytes, points, problem]
      properties:
        name: {type: string}
        id: {type: string, description: 'At this site. Empty: its replica is not made yet'}
        stage: {type: string, examples: [waiting, comparing, catching-up, steady]}
        percent: {type: integer, description: Of comparing and catching-up}
        pointAt: {type: [string, 'null'], format: date-time, description: Of the newest point}
        ageMillis: {type: [integer, 'null'], format: int64, description: 'What a failover would lose now; null: there is no point'}
        backlogBytes: {type: integer, format: int64}
        verifiedAt: {type: [string, 'null'], format: date-time, description: 'When a verification last got to its end; null: none has since the plan moved'}
        differedAt: {type: [string, 'null'], format: date-time, description: 'When one last found or mended a difference. Earlier points may be wrong'}
        sentBytes: {type: integer, format: int64, description: 'By its present host, since the start of that agent'}
        comparedBytes: {type: integer, format: int64, description: Likewise}
        linkBytes: {type: integer, format: int64, description: 'What compression has left of sentBytes. Release 0.3.0 tells 0'}
        allSince: {type: string, format: date-time, description: 'The replica has every point from then on. Absent: it keeps no history'}
        points: {type: array, description: 'The kept ones, the oldest first. A primary site tells only those of a VM that is still a replica, with its newest', items: {type: string, format: date-time}}
        problem: {oneOf: [{$ref: '#/components/schemas/Text'}, {type: 'null'}]}
    PlanRun:
      type: object
      required: [kind, task, state, startedAt, proof, lostMillis, rtoMillis, failure, vms]
      properties:
        kind: {type: string, examples: [drill, switch-over, failover, recovery]}
        plan: {type: string}
        actor: {type: string, description: Who has ordered it}
        task: {type: string}
        state: {type: string, examples: [running, done, failed, cancelled]}
        startedAt: {type: string, format: date-time}
        proof: {type: string, description: 'As homeProof. Empty: a drill, or the home has not moved'}
        lostMillis: {type: [integer, 'null'], format: int64, description: 'The highest of its VMs'}
        rtoMillis: {type: [integer, 'null'], format: int64, description: 'From the order until the last VM has answered; null: one has not'}
        failure: {oneOf: [{$ref: '#/components/schemas/Text'}, {type: 'null'}]}
        vms:
          type: array
          items:
            type: object
            required: [name, pointAt, lostMillis, startedMillis, answeredMillis]
            properties:
              name: {type: string}
              pointAt: {type: [string, 'null'], format: date-time}
              lostMillis: {type: [integer, 'null'], format: int64, description: 'From its point until the primary site was last heard'}
              startedMillis: {type: [integer, 'null'], format: int64, description: From the order}
              answeredMillis: {type: [integer, 'null'], format: int64, description: 'From the order until its services, or else its guest agent, have answered'}
    RecoveryPlanChange:
      type: object
      required: [groups]
      properties:
        site: {type: string, description: 'The peer site to which the VMs are replicated, in place of a repository'}
        rpoSeconds: {type: integer, minimum: 15, maximum: 86400, x-check-range: true, description: 'With a site: an older point raises an alarm. Default 60'}
        witness: {type: boolean, description: 'With a site: the guests run only under a site lease, which gives a failover its proof'}
        stayOff: {type: array, items: {type: string}, description: 'With a site: VMs of the groups that a failover does not start. Default: as before'}
        excludedDisks: {type: array, items: {type: string}, description: 'With a site: VM:DISK for each disk whose data is not sent. Default: as before'}
        paused: {type: boolean, description: 'With a site: nothing is sent. Default: as before'}
        ipAddresses: {type: array, items: {type: string}, description: 'With a site: VM:FORMER=NEW for each IP address that changes in a Linux guest. Default: as before'}
        repository: {type: string}
        groups: {type: array, description: 'In the order of their start', items: {type: object, required: [vms], properties: {vms: {type: array, items: {type: string}}}}}
        datastore: {type: string, description: 'Empty: the datastores of the former names'}
        networks: {type: array, description: 'FORMER=NEW', items: {type: string}}
        addresses: {type: array, description: 'MAC addresses in lower case, FORMER=NEW', items: {type: string}}
        drillNetwork: {type: string, description: 'Empty: no interfaces in a drill'}
        waitSeconds: {type: integer, description: 'For the guest agents of a group; 10 to 3600. Default 300'}
        maxAgeHours: {type: integer, description: 'A drill fails with an older backup. 0: any age. Default 48'}
    RecoveryPlan:
      type: object
      required: [name, repository, groups, datastore, networks, addresses, drillNetwork, waitSeconds]
      properties:
        warnings: {type: array, items: {$ref: '#/components/schemas/Text'}, description: 'Only in the answer to a change: names that neither a VM nor a backup has, or what the check against the peer site has found'}
        name: {type: string}
        repository: {type: string}
        groups: {type: array, description: 'In the order of their start', items: {type: object, required: [vms], properties: {vms: {type: array, items: {type: string}}}}}
        datastore: {type: string, description: 'Empty: the datastores of the former names'}
        networks: {type: array, description: 'FORMER=NEW', items: {type: string}}
        addresses: {type: array, description: 'MAC addresses in lower case, FORMER=NEW', items: {type: string}}
        drillNetwork: {type: string, description: 'Empty: no interfaces in a drill'}
        waitSeconds: {type: integer, description: 'For the guest agents of a group; 10 to 3600. Default 300'}
        maxAgeHours: {type: integer, description: 'A drill fails with an older backup. 0: any age. Default 48'}
        site: {type: string, description: 'The peer site to which the VMs are replicated, in place of a repository'}
        rpoSeconds: {type: integer, description: 'With a site: an older point raises an alarm; 15 to 86400. Default 60'}
        witness: {type: boolean, description: 'With a site: the guests run only under a site lease, which gives a failover its proof'}
        stayOff: {type: array, items: {type: string}, description: 'With a site: VMs of the groups that a failover does not start'}
        excludedDisks: {type: array, items: {type: string}, description: 'With a site: VM:DISK for each disk whose data is not sent'}
        paused: {type: boolean, description: 'With a site: nothing is sent'}
        ipAddresses: {type: array, items: {type: string}, description: 'With a site: VM:FORMER=NEW for each IP address that changes in a Linux guest'}
        replication: {$ref: '#/components/schemas/PlanReplication'}
        lineages: {type: array, description: 'NAME=LINEAGE: which virtual machine each name means', items: {type: string}}
        check:
          type: object
          description: What the repository holds for the plan. Missing until it has been read.
          required: [at, failure, entries]
          properties:
            at: {type: [string, 'null'], format: date-time}
            failure: {type: string, description: 'Why the repository could not be read; empty: it was'}
            entries:
              type: array
              items:
                type: object
                required: [vm, takenAt, problem]
                properties:
                  vm: {type: string}
                  takenAt: {type: [string, 'null'], format: date-time, description: Of the backup that a run would restore}
                  problem: {type: [string, 'null'], enum: [no-backup, ambiguous, too-old, name-taken, not-imported, null]}
        lastRun:
          type: object
          required: [kind, queuedAt, stage, failure]
          properties:
            kind: {type: string, enum: [drill, recovery]}
            queuedAt: {type: [string, 'null'], format: date-time}
            stage: {type: string, enum: [running, done, failed]}
            failure: {type: string}
    RestoreRequest:
      type: object
      properties:
        cluster: {type: string}
        name: {type: string, description: 'Default: the former name'}
        disk: {type: string, description: 'Only this disk, as a volume'}
        datastore: {type: string, description: 'Default: the datastore of the former name'}
        network: {type: string, description: 'For all interfaces. Default: the former networks'}
        disconnected: {type: boolean, description: All its network adapters are disconnected}
        unverified: {type: boolean, description: 'Accept a backup without a valid signature'}
        startAtOnce: {type: boolean, description: 'Start the VM from the backup while its data are copied back. Needs a shared path.'}
        displayName: {$ref: '#/components/schemas/DisplayName'}
        folder: {type: [string, 'null'], description: 'Id or path; `/`: none. Default: its former folder, if that is still there'}
    SnapshotPlan:
      type: object
      required: [everyMinutes, keep]
      properties:
        everyMinutes: {type: integer, minimum: 15, maximum: 525600}
        keep: {type: integer, minimum: 1, maximum: 32, description: So many of them. Those that people took are never touched.}
    DisplayName: {type: string, maxLength: 128, description: 'As people write it: any script, with blanks, without control characters. Need not be unique. Empty: none. Where a new thing has no `name`, a free one is derived from this.'}
    FolderReference:
      type: object
      required: [id, name, path]
      properties: {id: {type: string}, name: {type: string}, path: {type: string, examples: [/Web shop/Test]}}
    Quota:
      type: object
      description: 'The most that a folder and its subfolders may hold; null: no limit. In a change, what is left out stays.'
      properties: {vms: {type: [integer, 'null'], minimum: 0}, cpuCores: {type: [integer, 'null'], minimum: 0}, memoryBytes: {type: [integer, 'null'], minimum: 0}, diskBytes: {type: [integer, 'null'], minimum: 0}}
    FolderUse:
      type: object
      description: What the VMs of a folder and its subfolders hold, running or not
      required: [vms, cpuCores, memoryBytes, diskBytes]
      properties: {vms: {type: integer}, cpuCores: {type: integer}, memoryBytes: {type: integer}, diskBytes: {type: integer}}
    Folder:
      type: object
      required: [id, name, path, parent, cluster, quota, used, vmCount]
      properties:
        id: {type: string}
        name: {type: string}
        path: {type: string}
        parent: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/FolderReference'}], description: 'Null at the top. A caller with a role on a subfolder does not find its parent in the list.'}
        cluster: {$ref: '#/components/schemas/Reference'}
        quota: {$ref: '#/components/schemas/Quota'}
        allowed: {$ref: '#/components/schemas/FolderAllowed'}
        used: {$ref: '#/components/schemas/FolderUse'}
        vmCount: {type: integer, description: VMs that lie in it directly}
        architecture: {$ref: '#/components/schemas/Architecture'}
        datastores: {type: array, items: {$ref: '#/components/schemas/Reference'}, description: Those that it and all folders above it allow. Only in the answer to a GET of one folder}
        networks: {type: array, items: {type: string}, description: Those that it and all folders above it allow. Only in the answer to a GET of one folder}
    FolderAllowed:
      type: object
      description: What the VMs of a folder and its subfolders may use. Null allows all. In a request, what is left out stays. An administrator sets it.
      properties:
        networks: {type: [array, 'null'], items: {type: string}}
        datastores: {type: [array, 'null'], items: {type: string}, description: 'For writable disks. Ids; a request may also give names.'}
        deviceLabels: {type: [array, 'null'], items: {type: string}, description: 'Null allows none where `networks` is limited, because a device may reach any network.'}
    FolderList:
      type: object
      required: [items, roots]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Folder'}}
        roots:
          type: array
          description: For each cluster, the VMs that the caller sees outside these folders
          items: {type: object, required: [cluster, vmCount], properties: {cluster: {$ref: '#/components/schemas/Reference'}, vmCount: {type: integer}}}
    NewFolder:
      type: object
      required: [name]
      properties:
        name: {type: string, maxLength: 128, description: 'Any script, with blanks, without a slash. Unique in its parent.'}
        cluster: {type: string, description: 'Default: that of its parent'}
        parent: {type: string, description: 'Id or path; default: the top'}
        quota: {$ref: '#/components/schemas/Quota'}
        allowed: {$ref: '#/components/schemas/FolderAllowed'}
    FolderChange:
      type: object
      description: What is left out stays
      properties:
        name: {type: string, maxLength: 128}
        parent: {type: [string, 'null'], description: 'Id or path; `/` or null: the top'}
        quota: {$ref: '#/components/schemas/Quota'}
        allowed: {$ref: '#/components/schemas/FolderAllowed'}
    SnapshotChange:
      type: object
      description: What is left out stays
      properties:
        displayName: {$ref: '#/components/schemas/DisplayName'}
        description: {type: string, maxLength: 4000}
    VolumeChange:
      type: object
      properties:
        version: {type: string, maxLength: 64, description: 'Of a template: any text, such as `2027.01`'}
        notes: {type: string, maxLength: 4000, description: Of a template}
        tags: {type: array, items: {type: string}, description: 'Of a template: every VM that is deployed gets them'}
        deprecated: {type: boolean, description: 'Of a template: a deployment gets a warning'}
        displayName: {$ref: '#/components/schemas/DisplayName'}
    SearchResults:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/SearchHit'}}
        total: {type: integer, description: Also those beyond the limit}
    SearchHit:
      type: object
      required: [kind, id, name, displayName, matched, match, cluster]
      properties:
        kind: {type: string, enum: [vm, host, datastore, network, cluster, folder, volume]}
        id: {type: string, description: Of a network its name}
        name: {type: string}
        displayName: {type: string, description: Of a folder its path}
        template: {type: boolean, description: Only of a volume that is a template}
        matched: {type: string, enum: [name, tag, address, mac, note]}
        match: {type: string, description: 'The text that has matched; of a note, the words around the match'}
        state: {type: [string, 'null'], description: Of a VM}
        cluster: {$ref: '#/components/schemas/Reference'}
    ListedSnapshot:
      type: object
      required: [snapshot, vm, cluster, datastores, measurable]
      properties:
        snapshot: {$ref: '#/components/schemas/VmSnapshot'}
        vm: {$ref: '#/components/schemas/Reference'}
        cluster: {$ref: '#/components/schemas/Reference'}
        datastores: {type: array, items: {$ref: '#/components/schemas/Reference'}}
        measurable: {type: boolean, description: 'False if one of its disks lies on a SAN or on Ceph'}
        sizeBytes: {type: integer, description: 'The data that only this snapshot holds. What it shares with the disk or with another snapshot is not counted. Absent until a host has told it'}

    VmSnapshot:
      type: object
      required: [id, name, takenAt, stage, frozen, problem]
      properties:
        id: {type: string}
        name: {type: string}
        displayName: {type: string, description: 'As people write it; without one, the name'}
        description: {type: string}
        takenAt: {type: string, format: date-time}
        stage: {type: string, enum: [creating, ready, reverting, deleting], description: 'Only a `ready` one can be gone back to. While one is `reverting` the VM cannot start.'}
        frozen: {type: boolean, description: The guest's file systems were frozen for it}
        problem: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Text'}], description: Why the last work on it broke off}
        history: {$ref: '#/components/schemas/SnapshotHistory'}
        holdsSettings: {type: boolean, description: A revert can take the VM's settings back too. Snapshots of older versions hold none}
        holdsMemory: {type: boolean, description: 'A revert to it takes the settings back too, and leaves the VM suspended; with `restart` its guest goes on from that instant'}
        diskChanges: {type: array, items: {$ref: '#/components/schemas/Text'}, description: Each disk that a revert to it would detach or attach now}
        warnings: {type: array, items: {$ref: '#/components/schemas/Text'}, description: 'Only in the answer to a revert: each disk that it detaches or attaches'}
        taskId: {type: string, description: Only in an answer that begins a task}
    NewVolume:
      type: object
      required: [datastore]
      properties:
        datastore: {type: string, description: A shared directory or a Ceph pool}
        cluster: {type: string, description: 'Name or id. Default: the one called `default`, or else the only one'}
        name: {type: string, description: 'Needed, but with `replaces`: then it is VM-DISK-DATASTORE until the copy is whole, and the name of the old volume from then on'}
        displayName: {$ref: '#/components/schemas/DisplayName'}
        sizeBytes: {type: integer, description: 'Needed, but for a copy, which is as large as what it is made of, or larger; and for what is fetched'}
        url: {type: string, description: 'Fetch it from this web server, by http or https. Addresses that only this machine reaches are refused.'}
        sha256: {type: string, description: 'What the fetched file must have'}
        copyOf: {type: string, description: 'Name or id of another volume. No VM may write to it until the copy is made. The copy of a template or an ISO is one too, unless `image` is false. An image of the first disk of a VM is a template: it keeps that VM''s hardware and firmware.'}
        templateOf: {type: string, description: 'Name or id of a VM that is off. The volume becomes a template with all its disks and settings. It takes only `datastore`, `cluster`, the names and what describes a template.'}
        version: {type: string, maxLength: 64, description: 'Of a template: any text, such as `2027.01`'}
        notes: {type: string, maxLength: 4000, description: Of a template}
        tags: {type: array, items: {type: string}, description: 'Of a template: every VM that is deployed gets them'}
        deprecated: {type: boolean, description: 'Of a template: a deployment gets a warning'}
        checksum: {type: string, description: 'In place of `sha256`: its SHA-1, SHA-256 or SHA-512, in hexadecimal digits'}
        replaces:
          type: object
          description: Moves this disk with its snapshots, also while its VM runs. The first disk takes a firmware volume on its datastore along; `firmware` moves that alone. The new volume is a copy, and takes the disk's place when it is whole. Delete it before that to cancel. It then takes the old volume's id, and the id of this answer still finds it. The old volume stays as NAME-old. A move under a running guest that has failed (progress.failure) is not tried again.
          required: [vm, disk]
          properties: {vm: {type: string}, disk: {type: string}, discardMemory: {type: boolean, default: false, description: 'Lets snapshots lose their saved memory, which a SAN and Ceph cannot hold'}}
        format: {type: string, enum: [raw, qcow2], description: 'Default: qcow2. On Ceph only raw.'}
        sharing: {$ref: '#/components/schemas/Sharing'}
        image: {type: boolean, default: false}
        upload: {type: boolean, description: 'Its content is sent afterwards; default: only for an image'}
        encrypted: {type: boolean, description: 'Default: as what it is copied from'}
    Encryption:
      type: object
      required: [state, provider, keys, lockedKeys, neededRecoveryKeys, encryptedVms]
      properties:
        state: {type: string, enum: ['off', ready, locked], description: '`off`: no recovery key is saved. `locked`: this manager lacks the key-encryption key, or the key of a VM'}
        recoveryKeyId: {type: string}
        recoveryKeySavedAt: {type: string, format: date-time}
        provider: {type: string, enum: [built-in, kmip]}
        keyServer: {$ref: '#/components/schemas/KeyServer'}
        rotatedAt: {type: string, format: date-time, description: When the key-encryption key was made}
        keys: {type: integer, description: 'Data keys, also those of deleted VMs'}
        lockedKeys: {type: integer}
        neededRecoveryKeys: {type: array, items: {type: string}, description: The ids of those that open the locked keys}
        encryptedVms: {type: integer}
    KeyServer:
      type: object
      required: [addresses, keyId, reachable]
      properties:
        addresses: {type: array, items: {type: string}}
        keyId: {type: string, description: The unique identifier of the key-encryption key on the server}
        reachable: {type: boolean, description: It gave the key when it was last asked}
        serverName: {type: string}
        username: {type: string}
        revoked: {type: boolean, description: 'A node calls the key compromised, destroyed, or deactivated for a reason. Rotate it'}
        expired: {type: boolean, description: 'A node calls the key deactivated, and names no reason. It still unlocks; rotate it'}
        warnings: {type: array, items: {type: string}, description: The faults of single nodes while the key is still given}
        problem: {type: string}
    NewKeyServer:
      type: object
      required: [addresses, caCertificate, clientCertificate, clientKey]
      properties:
        addresses: {type: array, items: {type: string}, description: 'HOST or HOST:PORT of one to four servers that replicate their keys. Default port: 5696'}
        serverName: {type: string, description: 'What the certificate of each node must name. Default: its address'}
        username: {type: string, description: For a server that demands a login beside the client certificate}
        password: {type: string, description: Of that user}
        caCertificate: {type: string, description: PEM}
        clientCertificate: {type: string, description: PEM}
        clientKey: {type: string, description: 'PEM, not encrypted'}
    RecoveryKey:
      type: object
      required: [id, recoveryKey]
      properties:
        id: {type: string}
        recoveryKey: {type: string}
    TypedRecoveryKey:
      type: object
      required: [recoveryKey]
      properties:
        recoveryKey: {type: string}
    NewDisc:
      type: object
      required: [datastore, volume]
      properties:
        datastore: {type: string}
        volume: {type: string, description: "Name of an image, or of a file in the datastore's directory"}
    Hardware:
      type: object
      required: [machine, firmware, drive, discFirst, disc, tpm, bootOrder, cpuModel]
      properties:
        machine: {type: string, enum: [pc, q35, virt], description: '`virt`: an ARM64 VM'}
        firmware: {type: string, enum: [bios, uefi, secure-boot]}
        drive: {type: boolean, description: It has a CD-ROM drive}
        tpm: {$ref: '#/components/schemas/Tpm'}
        bootOrder: {$ref: '#/components/schemas/BootOrder'}
        bootDisks: {$ref: '#/components/schemas/BootDisks'}
        machineVersion: {$ref: '#/components/schemas/MachineVersion'}
        cpuModel: {$ref: '#/components/schemas/CpuModel'}
        diskBus: {$ref: '#/components/schemas/DiskBus'}
        diskBuses: {$ref: '#/components/schemas/DiskBuses'}
        nicModel: {$ref: '#/components/schemas/NicModel'}
        windows: {$ref: '#/components/schemas/Windows'}
        timeZone: {$ref: '#/components/schemas/ClockTimeZone'}
        secureBoot2023: {$ref: '#/components/schemas/SecureBoot2023'}
        passthrough: {$ref: '#/components/schemas/Passthrough'}
        tuning: {$ref: '#/components/schemas/Tuning'}
        discFirst: {type: boolean, description: It boots from the disc even when its first disk can be booted from}
        disc:
          oneOf:
            - {type: 'null'}
            - {type: object, required: [datastore, volume], properties: {datastore: {$ref: '#/components/schemas/Reference'}, volume: {type: string}}}
        drivers:
          description: The disc in the second drive
          oneOf:
            - {type: 'null'}
            - {type: object, required: [datastore, volume], properties: {datastore: {$ref: '#/components/schemas/Reference'}, volume: {type: string}}}
    Passthrough:
      type: array
      description: 'The labels of the host devices that it gets, sorted. A label stands once for each device. Absent in an answer: none.'
      maxItems: 8
      items: {type: string}
    VmDevice:
      type: object
      required: [label]
      properties:
        label: {type: string}
        mac: {type: string, description: Of a virtual function of a network card. It is the same on every host}
        address: {type: string, description: 'Of a device with this label that its run has. Absent: none'}
        name: {type: string, description: Of that device}
    HostDevice:
      type: object
      required: [host, hostName, address, kind, vendorId, productId, name, networkFunction, state]
      properties:
        host: {type: string, description: Its id}
        hostName: {type: string}
        address: {type: string, description: 'Such as `0000:01:10.0`, or `usb-1-2.3` for a USB port'}
        kind: {type: string, enum: [pci, virtual-function, usb]}
        vendorId: {type: string}
        productId: {type: string}
        name: {type: string}
        iommuGroup: {type: string}
        physicalFunction: {type: string, description: The address of the card of a virtual function}
        networkFunction: {type: boolean, description: A virtual function of a network card}
        label: {type: string}
        vlan: {type: integer, description: 'Absent: untagged'}
        state: {type: string, enum: [free, in-use, refused, missing, unknown], description: '`missing`: the device that got the label is not at this address. `unknown`: the host does not report'}
        obstacle: {type: string, enum: [no-iommu, storage, host-network, has-functions, boot-display, platform, rdma, group, in-use, host-driver, parent-down, other]}
        reason: {$ref: '#/components/schemas/Text'}
        vm: {type: string, description: The id of the VM that has it}
        vmName: {type: string}
    HostDeviceList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/HostDevice'}}
    DeviceLabeling:
      type: object
      required: [addresses, label]
      properties:
        addresses: {type: array, minItems: 1, items: {type: string}}
        label: {type: string, description: 'Empty: they lose their label'}
        vlan: {type: integer, minimum: 0, maximum: 4094, description: 'Of virtual functions of network cards; 0: untagged. All devices of a label have the same. Default: that of the label'}
    DeviceLabel:
      type: object
      required: [cluster, clusterName, name, networkFunction, vlan, total, free, hostCount]
      properties:
        cluster: {type: string, description: Its id}
        clusterName: {type: string}
        name: {type: string}
        networkFunction: {type: boolean}
        vlan: {type: integer, description: '0: untagged'}
        total: {type: integer, description: Devices with this label}
        free: {type: integer, description: Those that a VM could get now}
        hostCount: {type: integer}
    DeviceLabelList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/DeviceLabel'}}
    Tuning:
      type: object
      description: What makes a guest fast or large. In a request, what is left out stays. A running VM gets a change at its next start.
      properties:
        fast: {type: boolean, description: 'Queues by cores, a balloon that reports free pages, and for Windows all enlightenments. Default for a new VM: true'}
        hugePages: {type: boolean, description: Its memory is taken in pages of 2 MiB at the start. It is never overcommitted}
        numaNodes: {type: integer, minimum: 1, maximum: 8, description: The nodes that the guest sees}
        maxCpuCores: {type: integer, minimum: 0, maximum: 255, description: 'It can grow to so many cores while it runs; 0: it cannot'}
        maxMemoryBytes: {type: integer, minimum: 0, maximum: 17592186044416, description: 'The same for its memory, in steps of 128 MiB'}
    CpuShares: {type: integer, minimum: 10, maximum: 10000, description: 'Its weight against the other VMs of a busy host. A running VM gets a change at once. Default: 100'}
    CpuReservation: {type: integer, minimum: 0, maximum: 255000, description: 'Thousandths of a core that it gets on a busy host, up to its vCPUs. A running VM gets a change at once. Default: 0'}
    IoLimits:
      type: object
      description: 'For each disk, and for each network card in each direction; 0: no limit. In a request, what is left out stays. A running VM gets a change at once.'
      properties:
        diskIops: {type: integer, minimum: 0, maximum: 1000000000, description: At least 10}
        diskBytesPerSecond: {type: integer, minimum: 0, maximum: 1099511627776, description: At least 100 KiB}
        networkBytesPerSecond: {type: integer, minimum: 0, maximum: 4000000000, description: At least 10 KiB}
    Sharing: {type: string, enum: [none, multi-writer, scsi-reservations], description: 'Whether several VMs may write to it. Each of them must say the same. `multi-writer`: a LUN, a raw file, or a volume that was made so. `scsi-reservations`: a whole iSCSI LUN. Default: `none`'}
    DiskBus: {type: string, enum: [virtio-scsi, virtio-blk, sata, ide, lsi, megasas, pvscsi, mptsas], description: '`ide` needs the machine `pc`. UEFI boots from none of the last four. Default: `virtio-scsi`; `sata` for Windows without a drivers disc; `virtio-blk` for a VM that boots a kernel of its own or an existing volume'}
    DiskBuses: {type: object, additionalProperties: {$ref: '#/components/schemas/DiskBus'}, description: 'By their ids, all disks that have another bus than `diskBus`. A change of `diskBus` alone empties it'}
    NicModel: {type: string, enum: [virtio, e1000e, e1000, rtl8139, vmxnet3], description: 'Default: `virtio`; `e1000e` for Windows without a drivers disc'}
    Windows: {type: boolean, description: 'The VM has a clock in local time, a generation id, Hyper-V enlightenments, and a second CD-ROM drive for drivers'}
    ClockTimeZone: {type: string, description: "Of a Windows guest's clock, such as `Asia/Shanghai`; a name of Windows is taken too. Without one, the VM keeps the zone of the next host that runs it. An answer has the field only when it is set"}
    SecureBoot2023: {type: boolean, description: "From the next start on, Microsoft's certificates of 2023 are added to Secure Boot keys that lack them. BitLocker then asks for its recovery key, unless it was suspended. A new VM has them anyway. An answer has the field only when it is true"}
    Tpm: {type: boolean, description: 'It has a TPM 2.0, whose state is saved in its firmware volume. Needs UEFI, and q35 or virt'}
    BootOrder: {type: array, minItems: 1, items: {type: string, enum: [disk, cdrom, network]}, description: 'Devices that the firmware tries. Default: `disk`, `cdrom`'}
    BootDisks: {type: array, items: {type: string}, description: 'Ids of the disks that `disk` of the boot order stands for. None that the VM has: its first disk'}
    MachineVersion: {type: string, description: "Version of QEMU's machine, such as `7.2`. Empty: it is pinned at the next start. In a request also `auto`: the newest that every host has now; an empty one changes nothing"}
    Architecture: {type: string, enum: [x86_64, aarch64], description: 'Of all VMs of the cluster. A cluster without VMs takes that of its first host'}
    CpuModel: {type: string, description: '`auto`, the default: the CPU baseline of the cluster at each start. `host-model`: all that its host has. Or a model of libvirt with features besides, such as `EPYC,+ibpb`'}
    PowerSchedule:
      type: object
      description: When the VM is started and shut down by itself. A request replaces the whole schedule; one without a time removes it.
      properties:
        start: {type: string, description: 'Time of day; empty: never', examples: ['07:30']}
        stop: {type: string, description: 'The same. One that is earlier than the start belongs to the next morning'}
        days: {type: array, items: {type: string, enum: [monday, tuesday, wednesday, thursday, friday, saturday, sunday]}, description: 'Default: all'}
        timeZone: {type: string, description: 'Of the IANA database. Default: UTC', examples: [Asia/Shanghai]}
    FileStretch:
      type: object
      required: [file, offset, length]
      properties:
        file: {type: string, description: 'Its name, seen from the folder of the chosen files'}
        offset: {type: integer}
        length: {type: integer}
    FilePart:
      type: object
      required: [file]
      properties:
        file: {type: string}
        sizeBytes: {type: integer, description: 'Of the whole file. Left out: there is no such file'}
        offset: {type: integer}
        data: {type: string, description: 'In Base64. Less than was wanted only where the file ends'}
    Appliance:
      type: object
      required: [wanted, sizes, vms]
      properties:
        wanted: {type: array, items: {$ref: '#/components/schemas/FileStretch'}}
        size: {type: string, description: The one of `sizes` that the VMs have}
        sizes: {type: array, items: {type: object, required: [id, label], properties: {id: {type: string}, label: {type: string}}}}
        vms: {type: array, items: {$ref: '#/components/schemas/ApplianceVm'}}
    ApplianceVm:
      type: object
      required: [name, described, cpuCores, memoryBytes, hardware, cards, disks, notes]
      properties:
        name: {type: string, description: 'As its people wrote it, in any script'}
        described: {type: boolean, description: 'False: it is only a disk, and the hardware is a proposal'}
        cpuCores: {type: integer}
        memoryBytes: {type: integer}
        hardware: {$ref: '#/components/schemas/NewHardware'}
        cards: {type: array, items: {$ref: '#/components/schemas/Nic'}, description: With the names that the networks had there}
        disconnectedCards: {type: array, items: {type: integer}, description: 'Positions, from 0, of further cards of the file. They were disconnected, and stay behind'}
        disks: {type: array, items: {$ref: '#/components/schemas/ApplianceDisk'}, description: 'They become `disk0`, `disk1` and so on, unless `settings` has `diskIds`. The first one boots, unless `hardware` names boot disks'}
        firmware: {$ref: '#/components/schemas/ApplianceDisk', description: 'Its UEFI variables and TPM state. Upload it like a disk, and name it with `firmwareVolume` and `takeFirmwareVolume`, unless the VM gets another kind of firmware'}
        notes: {type: array, items: {$ref: '#/components/schemas/Text'}, description: 'What stays behind, or changes'}
        settings: {$ref: '#/components/schemas/NewVm', description: 'Further fields for the new VM, such as its tags'}
        refusal: {$ref: '#/components/schemas/Text', description: 'Why it can''t run here. Send none of its disks then'}

    ApplianceDisk:
      type: object
      required: [file, sizeBytes, pieces, query]
      properties:
        file: {type: string, description: 'Empty: a new, empty disk'}
        sizeBytes: {type: integer, description: 'What the guest sees, where the files tell; else their length. In whole MiB'}
        pieces: {type: array, items: {$ref: '#/components/schemas/FileStretch'}, description: 'The body of its upload, one after the other'}
        query: {type: string, description: For the address of its upload}
        readOnly: {type: boolean, description: 'Its guest could only read it. Say so when you name its volume'}
        plainOnly: {type: boolean, description: 'A host must store and unpack it first, so it can''t go into an encrypted volume'}
    VsphereVm:
      type: object
      required: [id, name, 'off']
      properties:
        id: {type: string}
        name: {type: string}
        'off': {type: boolean, description: vSphere knows that it is powered off}
        networks: {type: array, items: {type: string}}
        notes: {type: array, items: {$ref: '#/components/schemas/Text'}, description: 'What stays behind, and what else to know beforehand'}
        estimate: {$ref: '#/components/schemas/CopyEstimate'}
    CopyEstimate:
      type: object
      description: How long the copy of the disks will take
      required: [millis, bytesPerSecond, measured]
      properties:
        millis: {type: integer, format: int64}
        bytesPerSecond: {type: integer, format: int64}
        measured: {type: boolean, description: 'The manager has timed a file. False: none was large enough, and a gigabit link is assumed'}
    VsphereSetting:
      type: object
      required: [name, vsphere, holdfast]
      properties:
        name: {type: string}
        vsphere: {type: string}
        holdfast: {type: string, description: 'What it becomes, or why it is left out'}
        request: {type: object, description: Send this to apply the setting, required: [method, path, body], properties: {method: {type: string, enum: [PUT, PATCH]}, path: {type: string}, onlyNew: {type: boolean, description: 'Send it with `If-None-Match: *`'}, body: {type: object, additionalProperties: true}}}
    VirtioWin: {type: string, description: 'Name or id of the image virtio-win.iso, from which Windows gets its drivers'}
    UploadedVm:
      allOf:
        - $ref: '#/components/schemas/NewVm'
        - {type: object, properties: {virtioWin: {$ref: '#/components/schemas/VirtioWin'}}}
    NamePair:
      type: object
      required: [there, here]
      properties:
        there: {type: string, description: In vSphere}
        here: {type: string}
    NewWave:
      type: object
      required: [url, user, password, vms]
      properties:
        cluster: {type: string}
        url: {type: string, description: HTTPS address of the vCenter}
        user: {type: string}
        password: {type: string, description: Kept sealed until the wave is done or deleted}
        thumbprint: {type: string, description: SHA-256 of a certificate that the management node does not trust}
        vms: {type: array, items: {$ref: '#/components/schemas/NewWaveVm'}, description: At most 50}
        networks: {type: array, items: {$ref: '#/components/schemas/NamePair'}, description: Any other network keeps its name}
        datastores: {type: array, items: {$ref: '#/components/schemas/NamePair'}}
        datastore: {type: string, description: For disks whose datastore is not mapped}
        folder: {type: string, description: Id or path}
        testNetwork: {type: string, description: 'A network that leads nowhere. Default: the copies of a test get no cards'}
        pauseSeconds: {type: integer, description: 'Between the start of a group and that of the next. Default: 30'}
        fullCopy: {type: boolean, description: 'No VM starts before its data are here. On a SAN and on Ceph that is always so'}
        encrypted: {type: boolean, description: 'The VMs are encrypted here, and so are the copies of a test'}
    NewWaveVm:
      type: object
      required: [vm]
      properties:
        vm: {type: string, description: Name or id in vSphere}
        name: {type: string, description: 'Default: as in vSphere'}
        after: {type: array, items: {type: string}, description: 'The VMs of this wave that it needs, as `vm` names them'}
        diskBus: {$ref: '#/components/schemas/DiskBus'}
        nicModel: {$ref: '#/components/schemas/NicModel'}
    Wave:
      type: object
      required: [name, cluster, url, user, thumbprint, vms, networks, datastores, datastore, folder, testNetwork, pauseSeconds, fullCopy, stage, sinceMillis]
      properties:
        name: {type: string}
        cluster: {type: string}
        url: {type: string}
        user: {type: string}
        thumbprint: {type: string}
        vms: {type: array, items: {$ref: '#/components/schemas/WaveVm'}}
        networks: {type: array, items: {$ref: '#/components/schemas/NamePair'}, description: Any other network keeps its name}
        datastores: {type: array, items: {$ref: '#/components/schemas/NamePair'}}
        datastore: {type: string, description: For disks whose datastore is not mapped}
        folder: {type: string, description: Id or path}
        testNetwork: {type: string, description: 'A network that leads nowhere. Default: the copies of a test get no cards'}
        pauseSeconds: {type: integer, description: 'Between the start of a group and that of the next. Default: 30'}
        fullCopy: {type: boolean, description: 'No VM starts before its data are here. On a SAN and on Ceph that is always so'}
        encrypted: {type: boolean, description: 'The VMs are encrypted here, and so are the copies of a test'}
        stage: {type: string, enum: [planned, test-copying, test-starting, testing, ending-test, shutting-down, copying, going-back, starting, done]}
        sinceMillis: {type: integer, format: int64, description: When this stage began}
        testedMillis: {type: integer, format: int64, description: When all copies of a test last ran}
        failure: {$ref: '#/components/schemas/Text', description: Of the last test or cut-over}
    WaveVm:
      type: object
      required: [vm, name, after, group, state]
      properties:
        vm: {type: string, description: Name or id in vSphere}
        name: {type: string, description: 'Default: as in vSphere'}
        after: {type: array, items: {type: string}, description: 'The VMs of this wave that it needs, as `vm` names them'}
        diskBus: {$ref: '#/components/schemas/DiskBus'}
        nicModel: {$ref: '#/components/schemas/NicModel'}
        group: {type: integer, description: 'Groups start from 1 up, and are shut down in reverse'}
        state: {type: string, enum: [planned, shutting-down, shut-down, copying, given-up, waiting, copying-behind, started]}
        made: {type: object, description: 'The VM here, or its copy for a test', required: [id, name], properties: {id: {type: string}, name: {type: string}}}
        percent: {type: integer, description: Of its copy}
        downtimeMillis: {type: integer, format: int64, description: From the request to shut down until it ran here}
        note: {$ref: '#/components/schemas/Text'}
    WaveCheck:
      type: object
      required: [ready, vms]
      properties:
        ready: {type: boolean}
        refusal: {$ref: '#/components/schemas/Text', description: What speaks against all of them together}
        estimate: {$ref: '#/components/schemas/CopyEstimate'}
        vms:
          type: array
          items:
            type: object
            required: [vm, group]
            properties:
              vm: {type: string}
              group: {type: integer}
              name: {type: string}
              startsAtOnce: {type: boolean}
              sizeBytes: {type: integer, format: int64}
              notes: {type: array, items: {$ref: '#/components/schemas/Text'}, description: 'What stays behind, and what else to know beforehand'}
              refusal: {$ref: '#/components/schemas/Text'}
    DiskExport:
      type: object
      required: [checkpoint, frozen, disks, authority, certificate, key]
      properties:
        checkpoint: {type: string, description: Name it as `since` next time}
        frozen: {type: boolean, description: The guest agent has frozen the file systems for this instant}
        disks: {type: array, items: {$ref: '#/components/schemas/ExportedDisk'}}
        authority: {type: string, description: 'PEM, for ca-cert.pem. All three serve this export alone'}
        certificate: {type: string, description: 'PEM, for client-cert.pem'}
        key: {type: string, description: 'PEM, for client-key.pem'}
        taskId: {type: string}
    ExportedDisk:
      type: object
      required: [id, sizeBytes, uri]
      properties:
        id: {type: string}
        sizeBytes: {type: integer, format: int64}
        uri: {type: string}
        changes: {type: string, description: 'NBD''s context for the blocks that have changed since `since`. Without it, read all'}
    Import:
      type: object
      required: [name, vmId, state, step, percent]
      properties:
        name: {type: string}
        vmId: {type: string, description: 'The VM exists once the import is done, or from the step `copy-behind` on'}
        state: {type: string, enum: [running, done, failed, cancelled]}
        step: {type: string, enum: [copy, drivers, shutdown, copy-behind]}
        percent: {type: integer, description: Of this step}
        warning: {$ref: '#/components/schemas/Text', description: Why the finished VM has no new drivers}
        note: {$ref: '#/components/schemas/Text', description: 'What holds it up, or what its cancellation has left'}
        notes: {type: array, items: {$ref: '#/components/schemas/Text'}, description: 'What stays behind in vSphere. Only in the answer that begins it'}
        failure: {$ref: '#/components/schemas/Text'}
        taskId: {type: string, description: Only in an answer that begins a task}
    OperatingSystem:
      type: object
      required: [id, name, cpuCores, memoryBytes, diskBytes, firmware, tpm, windows]
      properties:
        id: {type: string, examples: [win11]}
        name: {type: string}
        cpuCores: {type: integer}
        memoryBytes: {type: integer}
        diskBytes: {type: integer}
        firmware: {type: string, enum: [bios, uefi, secure-boot]}
        tpm: {type: boolean}
        windows: {type: boolean}
    HardwareChange:
      type: object
      description: What is left out stays. A running VM gets the change at its next start.
      properties:
        tpm: {$ref: '#/components/schemas/Tpm'}
        bootOrder: {$ref: '#/components/schemas/BootOrder'}
        bootDisks: {$ref: '#/components/schemas/BootDisks'}
        machineVersion: {$ref: '#/components/schemas/MachineVersion'}
        cpuModel: {$ref: '#/components/schemas/CpuModel'}
        diskBus: {$ref: '#/components/schemas/DiskBus'}
        diskBuses: {$ref: '#/components/schemas/DiskBuses'}
        nicModel: {$ref: '#/components/schemas/NicModel'}
        windows: {$ref: '#/components/schemas/Windows'}
        timeZone: {$ref: '#/components/schemas/ClockTimeZone'}
        secureBoot2023: {$ref: '#/components/schemas/SecureBoot2023'}
        passthrough: {$ref: '#/components/schemas/Passthrough'}
        tuning: {$ref: '#/components/schemas/Tuning'}
    NewHardware:
      type: object
      properties:
        machine: {type: string, enum: [pc, q35, virt], description: 'Default: q35, and pc for a VM with IDE or a kernel of its own. An ARM64 cluster has only virt'}
        firmware: {type: string, enum: [bios, uefi, secure-boot], description: 'Default: bios, and uefi for an ARM64 VM without a kernel of its own. `secure-boot`: UEFI that boots only what is signed. UEFI keeps its variables in the firmware volume'}
        drive: {type: boolean}
        tpm: {$ref: '#/components/schemas/Tpm'}
        bootOrder: {$ref: '#/components/schemas/BootOrder'}
        bootDisks: {$ref: '#/components/schemas/BootDisks'}
        machineVersion: {$ref: '#/components/schemas/MachineVersion'}
        cpuModel: {$ref: '#/components/schemas/CpuModel'}
        diskBus: {$ref: '#/components/schemas/DiskBus'}
        diskBuses: {$ref: '#/components/schemas/DiskBuses'}
        nicModel: {$ref: '#/components/schemas/NicModel'}
        windows: {$ref: '#/components/schemas/Windows'}
        timeZone: {$ref: '#/components/schemas/ClockTimeZone'}
        secureBoot2023: {$ref: '#/components/schemas/SecureBoot2023'}
        passthrough: {$ref: '#/components/schemas/Passthrough'}
        tuning: {$ref: '#/components/schemas/Tuning'}
        discFirst: {type: boolean, default: false, description: 'Short for the boot order `cdrom`, `disk`'}
        disc: {$ref: '#/components/schemas/NewDisc'}
        drivers: {$ref: '#/components/schemas/NewDisc'}
    Screen:
      type: object
      required: [path, run, host]
      properties:
        path: {type: string, description: WebSocket below this server, examples: ['/api/v1/screens/5f0c…']}
        run: {type: integer, description: The run whose screen it is}
        host: {type: string, description: Name of its host}
    Problem:
      type: object
      required: [type, title, status, detail, code]
      properties:
        type: {type: string, examples: ['https://holdfast.io/problems/bmc-wrong-password']}
        title: {type: string}
        status: {type: integer}
        detail: {type: string}
        field: {type: [string, 'null'], description: 'The field of the request that is wrong, as a path', examples: [bmc.password]}
        code: {type: string, examples: [bmc-wrong-password]}
    Text:
      type: object
      required: [code, text]
      properties:
        code: {type: string}
        arguments: {type: array, items: {type: string}, description: 'Names and numbers in the text; of a text within the text, its code'}
        text: {$ref: '#/components/schemas/Translations'}
    Translations:
      type: object
      required: [en, zh]
      properties: {en: {type: string}, zh: {type: string}}
    Task:
      type: object
      required: [id, kind, title, subject, cluster, actor, state, step, percent, cancellable, failure, warning, startedAt, endedAt]
      properties:
        id: {type: string}
        taskId: {type: string, description: 'Its id again, in the answer that begins a run of a recovery plan'}
        kind: {type: string, description: 'Later versions add kinds', examples: [backup, move, import]}
        title: {$ref: '#/components/schemas/Text'}
        subject: {$ref: '#/components/schemas/TaskSubject'}
        cluster: {type: [string, 'null'], description: Its id. Only global roles see a task without one}
        actor: {type: string, description: 'Who has asked; `Holdfast`: a policy or a schedule'}
        state: {type: string, enum: [waiting, running, done, failed, cancelled, interrupted]}
        step: {oneOf: [{$ref: '#/components/schemas/Text'}, {type: 'null'}]}
        percent: {type: [integer, 'null'], description: 'Of the step; null: not known'}
        cancellable: {type: boolean}
        failure: {oneOf: [{$ref: '#/components/schemas/Text'}, {type: 'null'}], description: 'Why it has not succeeded. While it is under way: why the last try has failed'}
        warning: {oneOf: [{$ref: '#/components/schemas/Text'}, {type: 'null'}], description: What a person must know although it has succeeded}
        result: {oneOf: [{$ref: '#/components/schemas/Text'}, {type: 'null'}], description: 'Of the recovery of a replica: which point it has taken'}
        startedAt: {type: string, format: date-time}
        endedAt: {type: [string, 'null'], format: date-time}
    TaskSubject:
      type: object
      required: [type, id, name]
      properties:
        type: {type: string, examples: [vm, host, cluster, volume, repository, plan, switch, management]}
        id: {type: string}
        name: {type: string}
    TaskList:
      type: object
      required: [items, active]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Task'}}
        active: {type: integer, description: 'How many are under way, also beyond the limit'}
    TaskWords:
      type: object
      required: [en, zh]
      properties: {en: {type: string, maxLength: 2000}, zh: {type: string, maxLength: 2000}}
    Reference:
      type: object
      required: [id, name]
      properties: {id: {type: string}, name: {type: string}, displayName: {type: string, description: Of a virtual machine that has one}}
    Passkey:
      type: object
      required: [id, name, created]
      properties:
        id: {type: string}
        name: {type: string}
        created: {type: string, format: date-time}
    Grant:
      description: 'A role, and where it holds: `operator` everywhere, `operator@east` in the cluster east, `operator@east/shop` on its VMs with the tag shop, `operator@east:/Web shop/Test` on that folder and its subfolders'
      oneOf:
        - {$ref: '#/components/schemas/Role'}
        - {type: string, pattern: '^(viewer|operator|administrator|fencer|rescuer)@[^/]+(/[^/=]+|:/.+)?$'}
    Role: {type: string, enum: [viewer, operator, administrator, security-officer, auditor, fencer, rescuer], description: 'viewer: looks; rescuer: programs, files and passwords inside guests; fencer: ends guests, holds them down and releases them; operator: virtual machines and maintenance; administrator: everything but accounts; security-officer: accounts and tokens; auditor: who did what'}
    Session:
      type: object
      required: [name, kind, ends, hasPassword, secondFactor, source, roles]
      properties:
        name: {type: string}
        kind: {type: string, enum: [root, account, token], description: 'root: root on a management node'}
        ends: {type: [string, 'null'], format: date-time, description: 'null: never'}
        hasPassword: {type: boolean, description: 'Whether another password needs the present one; false: the account has none, or a link let it in'}
        secondFactor: {type: boolean, description: Whether the account is asked for a code too}
        source: {oneOf: [{$ref: '#/components/schemas/AccountSource'}, {type: 'null'}], description: 'null: no account'}
        roles: {type: array, items: {$ref: '#/components/schemas/Grant'}}
    IdleLimits:
      type: object
      description: 'Minutes: 2 to 720, or 0 for no limit. In a request, what is left out stays.'
      properties:
        consoleMinutes: {type: integer, minimum: 0, maximum: 720, description: 'For sign-ins with the header `Holdfast-Console`. Only its value `used`, and an upload, count as use.'}
        loginMinutes: {type: integer, minimum: 0, maximum: 720, description: For all other sign-ins. Each request counts as use.}
    AccountSource: {type: string, enum: [local, directory, openid], description: 'Where the person shows who it is: here, at the company''s directory, or at an OpenID provider'}
    GroupRole:
      type: object
      required: [group, role]
      properties:
        group: {type: string, description: 'In a directory its distinguished name, in OpenID as the groups claim has it'}
        role: {$ref: '#/components/schemas/Grant'}
    OpenId:
      type: object
      required: [issuer, clientId, authority, scopes, nameClaim, groupsClaim, roles]
      properties:
        issuer: {type: string}
        clientId: {type: string}
        authority: {type: string}
        scopes: {type: array, items: {type: string}}
        nameClaim: {type: string}
        groupsClaim: {type: string}
        roles: {type: array, items: {$ref: '#/components/schemas/GroupRole'}}
    Directory:
      type: object
      required: [servers, authority, bindName, base, nameAttribute, filter, roles, problem]
      properties:
        servers: {type: array, items: {type: string}}
        authority: {type: string}
        bindName: {type: string}
        base: {type: string}
        nameAttribute: {type: string}
        filter: {type: string}
        roles: {type: array, items: {$ref: '#/components/schemas/GroupRole'}}
        problem: {type: string, description: 'Why it could not be asked the last time; empty: it answered'}
    Authority:
      type: object
      required: [subject, ends, step, pem, waitingFor]
      properties:
        subject: {type: string, description: Of the authority that signs}
        ends: {type: string, format: date-time}
        step: {type: string, enum: [trusting, signing, retiring, done], description: 'done: no change is under way'}
        pem: {type: string, description: Certificates of all trusted authorities}
        waitingFor: {type: array, items: {type: string}, description: Hosts and nodes that have not taken the step yet}
    WebCertificate:
      type: object
      required: [installed, subject, names, ends, fingerprint]
      properties:
        installed: {type: boolean, description: 'false: of the cluster''s own authority'}
        subject: {type: string}
        names: {type: array, items: {type: string}}
        ends: {type: string, format: date-time}
        fingerprint: {type: string, description: SHA-256 of the last certificate of the chain}
    Account:
      type: object
      required: [name, source, roles, enabled, locked, hasPassword, secondFactor, created]
      properties:
        name: {type: string}
        source: {$ref: '#/components/schemas/AccountSource'}
        roles: {type: array, items: {$ref: '#/components/schemas/Grant'}, description: 'Empty: the person''s groups give none any more'}
        passkeys: {type: integer, description: How many the account has}
        enabled: {type: boolean}
        locked: {type: boolean, description: After too many wrong passwords}
        hasPassword: {type: boolean}
        secondFactor: {type: boolean}
        created: {type: string, format: date-time}
    Token:
      type: object
      required: [name, roles, by, created, ends, ended]
      properties:
        name: {type: string}
        roles: {type: array, items: {$ref: '#/components/schemas/Grant'}, description: Those that it was given}
        heldRoles: {type: array, items: {$ref: '#/components/schemas/Grant'}, description: 'What it may do now, which is no more than its maker may. Empty: it lets nobody in'}
        by: {type: string, description: Who made it}
        parent: {type: string, description: 'The token with which it was made, and with which it ends. Empty: none'}
        created: {type: string, format: date-time}
        ends: {type: string, format: date-time}
        ended: {type: boolean}
        token: {type: string, description: 'The token itself, in the answer that makes it and never again'}
    AuditOutcome: {type: string, enum: [done, begun, refused, denied, failed], description: 'begun: its first step is stored, or it may end this manager; another entry says how it ended, if anybody was left to say it; refused: wrong, or in conflict with the present state; denied: not signed in, or without the role'}
    AuditSettings:
      type: object
      required: [retentionDays, syslog, authority, waiting, problem]
      properties:
        retentionDays: {type: integer}
        syslog: {type: string, description: 'Empty: no copy'}
        authority: {type: string}
        waiting: {type: integer, description: Entries that the syslog server does not have yet}
        problem: {type: string, description: 'Why the last try failed; empty: it did not'}
    AuditObject:
      type: object
      required: [role, kind, name]
      properties:
        role: {type: string, description: 'The parameter or field that names it; or `created`, `changed` or `removed`'}
        kind: {type: string, description: 'Such as `vm`, `host` or `account`'}
        id: {type: string, description: 'Absent if it has none, or was not found'}
        name: {type: string, description: 'As it was called then. In an entry of an earlier release, its last name'}
        displayName: {type: string}

    AuditEntry:
      type: object
      required: [id, at, actor, outcome, details, previous, hash]
      properties:
        id: {type: integer}
        at: {type: string, format: date-time}
        actor: {type: string, description: 'Name of the account or token, root, or nobody'}
        outcome: {$ref: '#/components/schemas/AuditOutcome'}
        text: {$ref: '#/components/schemas/Translations', description: 'Who did what, as a sentence for people. It is no part of the hash'}
        objects: {type: array, items: {$ref: '#/components/schemas/AuditObject'}, description: All that it is about}
        details:
          type: object
          properties:
            from: {type: string, description: Network address}
            operation: {type: string}
            path: {type: string}
            roles: {type: array, items: {$ref: '#/components/schemas/Grant'}}
            status: {type: integer}
            code: {type: string, description: Of the refusal}
            request: {description: 'The body, without passwords and keys'}
            requestedBy: {type: string, description: 'Under the four-eyes rule, the person whose request the actor has approved'}
            options: {type: array, items: {type: string}, description: The parameters of the query that were true}
            objects: {type: array, items: {$ref: '#/components/schemas/AuditObject'}, description: Those that were stored with it. Earlier releases stored none}
            changes:
              type: array
              items:
                type: object
                required: [object, before, after]
                properties:
                  object: {type: string, description: 'Kind and name, such as `vm web1`'}
                  before: {description: 'The stored fields that differ, without secrets; null: the object is new'}
                  after: {description: 'null: the object was removed'}
            leftOut: {type: integer, description: 'So many refusals before this entry were not kept, for there were too many'}
        previous: {type: string, description: Hash of the entry before}
        hash: {type: string}
    Approval:
      type: object
      required: [id, by, at, until, text, settings, alarm, needsRecoveryKey, mayApprove, mayReject]
      properties:
        id: {type: string, description: It changes whenever the request does}
        by: {type: string, description: The person who has asked}
        at: {type: string, format: date-time}
        until: {type: string, format: date-time}
        text: {$ref: '#/components/schemas/Translations', description: 'Who asks for what, as a sentence'}
        settings: {type: array, items: {$ref: '#/components/schemas/Translations'}, description: 'Each value of the request, without secrets'}
        alarm: {type: string, description: The id of its alarm ends with this}
        needsRecoveryKey: {type: boolean, description: The second person types the recovery key again}
        mayApprove: {type: boolean}
        mayReject: {type: boolean}
    AuditVerification:
      type: object
      required: [intact, entries, first, last, lastHash, broken, withoutKey]
      properties:
        intact: {type: boolean}
        entries: {type: integer}
        first: {type: integer}
        last: {type: integer}
        lastHash: {type: string}
        broken: {type: [integer, 'null'], description: The lowest entry that does not fit the one before}
        withoutKey: {type: [integer, 'null'], description: 'The newest entry of a version whose hashes had no key. Up to there whoever could write to the database could forge; null: there is none'}
    Status:
      type: object
      required: [version, managerId, role, epoch, startedAt, now, database, hosts, vms]
      properties:
        version: {type: string}
        managerId: {type: string}
        role: {type: string, enum: [leader, standby, blocked, deposed], description: 'Of a pair, leader or standby; blocked: a single manager whose database refuses every write, so that HA stands still; deposed: one whose database another one has taken'}
        epoch: {type: integer}
        leader: {type: [string, 'null'], description: 'Of a pair: the node that leads as far as this one knows; null while nobody does'}
        leaderSeenMillis: {type: integer, description: 'Of a pair: how long ago this node saw the leader renew its lease; 0 on the leader itself'}
        lastLeader: {type: [string, 'null'], description: 'Of a pair: the node that led last, however long ago, as far as this one has seen'}
        handedOver: {type: boolean, description: 'Of a pair: this node has just given the leadership up on request and has not led since'}
        arbiter: {type: [string, 'null'], description: 'Address of the host whose agent runs the arbiter, or of the machine to which it went back from there; null otherwise'}
        startedAt: {type: string, format: date-time}
        now: {type: string, format: date-time}
        database: {type: object, required: [kind], properties: {kind: {type: string, enum: [sqlite, mariadb]}, lastCommitMillis: {type: number}, refusedMillis: {type: integer, description: 'For how long every write has failed; 0 while they succeed'}}}
        hosts: {type: object, required: [total, connected], properties: {total: {type: integer}, connected: {type: integer}}}
        vms:
          type: object
          required: [total, running, recovering, waiting]
          properties: {total: {type: integer}, running: {type: integer}, recovering: {type: integer}, waiting: {type: integer}, protected: {type: integer, description: 'HA would bring them back if their host failed now'}}
        activeFailovers: {type: integer}
        alarms: {type: integer}
    ManagementStatus:
      type: object
      required: [mode, now, leader, epoch, nodes, vip, arbiter, gateway, lastSwitchOver, switchOvers, alarms]
      properties:
        mode: {type: string, enum: [single, pair], description: 'single: one node on its embedded database'}
        now: {type: string, format: date-time}
        leader: {type: [string, 'null'], description: 'Name of the node that leads as far as this one knows; null while nobody does'}
        epoch: {type: integer, description: 'The highest epoch that this node knows of'}
        nodes: {type: array, items: {$ref: '#/components/schemas/ManagementNode'}}
        vip: {oneOf: [{type: 'null'}, {type: object, required: [address, heldBy], properties: {address: {type: string, examples: [10.77.0.10/24]}, heldBy: {type: array, items: {type: string}, description: 'Names of the nodes that hold it; more or less than one is an alarm'}}}]}
        arbiter: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/ManagementWitness'}]}
        gateway: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/ManagementWitness'}]}
        lastSwitchOver: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/SwitchOver'}]}
        switchOvers: {type: array, items: {$ref: '#/components/schemas/SwitchOver'}, description: 'Newest first, the last 50'}
        alarms: {type: array, items: {$ref: '#/components/schemas/ManagementAlarm'}}
        healing: {$ref: '#/components/schemas/Healing'}
    Healing:
      type: object
      required: [afterSeconds, spares, retired, replacement]
      properties:
        afterSeconds: {type: integer, description: 'How long a node must be lost before it is replaced; 0: never'}
        spares:
          type: array
          items:
            type: object
            required: [name, address, obstacle, detail, text]
            properties:
              name: {type: string}
              address: {type: string}
              obstacle: {type: [string, 'null'], enum: [host-removed, not-waiting, host-not-well, runs-arbiter, failed, used, null], description: 'Why it could not take over now; null: it could'}
              detail: {type: string, description: Why its last check or copy failed}
              text: {$ref: '#/components/schemas/Translations'}
        retired: {type: array, items: {type: string}, description: Addresses of former nodes that have not come back}
        replacement: {oneOf: [{type: 'null'}, {type: object, required: [lost, to, step, text], properties: {lost: {type: string, description: 'Address of the lost node; empty where a node is added'}, to: {type: string}, step: {type: string, enum: [copy, start]}, text: {$ref: '#/components/schemas/Translations'}}}]}
        taskId: {type: string, description: Only in an answer that begins a task}
    HaStatus:
      type: object
      required: [mode, setup]
      properties:
        mode: {type: string, enum: [single, pair]}
        setup:
          description: The last set-up that was begun on this node; null when there was none
          oneOf:
            - {type: 'null'}
            - type: object
              required: [operation, state, startedAt, changedAt, steps, text]
              properties:
                operation: {type: string, enum: [enable, disable, upgrade]}
                state: {type: string, enum: [running, done, rolled-back, failed, interrupted], description: 'interrupted: its process has died. enable, disable: "holdfast-supervisor undo" on this node undoes what it did; upgrade: begin it again'}
                processId: {type: integer, description: 'Absent where it is told by the other node, which does the work'}
                mirrored: {type: boolean, description: 'It is told by the other node'}
                startedAt: {type: string, format: date-time}
                changedAt: {type: string, format: date-time}
                steps: {type: array, items: {$ref: '#/components/schemas/HaStep'}}
                text: {description: How it has ended, oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Translations'}]}
        taskId: {type: string, description: Only in an answer that begins a task}
    HaStep:
      type: object
      required: [code, text]
      properties:
        code: {type: string, examples: [second-database]}
        text: {$ref: '#/components/schemas/Translations'}
        state: {type: string, enum: [pending, running, done, failed]}
        at: {type: [string, 'null'], format: date-time}
        detail: {type: string}
    HaPreview:
      type: object
      required: [steps, refusals]
      properties:
        steps: {type: array, items: {$ref: '#/components/schemas/HaStep'}}
        refusals:
          type: array
          items:
            type: object
            required: [code, text]
            properties:
              code: {type: string, examples: [vip-in-use]}
              text: {$ref: '#/components/schemas/Translations', description: What is wrong and what to do}
    ManagementNode:
      type: object
      required: [name, address, self, role, epoch, seenAt, services, vip, database]
      properties:
        name: {type: string}
        version: {type: [string, 'null'], description: 'Of Holdfast there; null: not told'}
        address: {type: [string, 'null']}
        self: {type: boolean, description: The node that answers}
        role: {type: string, enum: [leader, standby, unknown]}
        epoch: {type: [integer, 'null']}
        seenAt: {type: [string, 'null'], format: date-time, description: 'When it was last heard of; null: never'}
        services:
          type: array
          items:
            type: object
            required: [name, state, detail, seenAt]
            properties:
              name: {type: string, enum: [manager, console, database, keepalived, supervisor]}
              state: {type: string, enum: [ok, fault, unknown]}
              detail: {type: string}
              seenAt: {type: [string, 'null'], format: date-time}
        vip:
          type: object
          required: [held, reachable, seenAt]
          properties:
            held: {type: [boolean, 'null'], description: 'It is on an interface of this node'}
            reachable: {type: [boolean, 'null'], description: 'The manager answered through it, asked from this node: on the node that does not hold it, this is the view from the other side'}
            seenAt: {type: [string, 'null'], format: date-time}
        database:
          type: object
          required: [state, position, behind, seenAt]
          properties:
            state: {type: string, enum: [primary, joining, non-primary, down, embedded, unknown]}
            position: {type: [string, 'null'], description: 'History and number of the last transaction'}
            behind: {type: [integer, 'null'], description: 'Transactions that the other node has and this one has not applied yet'}
            members: {type: [integer, 'null'], description: 'Votes in its component, the arbiter included; 3 when nothing is missing'}
            seenAt: {type: [string, 'null'], format: date-time}
    ManagementWitness:
      type: object
      required: [address, reachable, seenAt]
      properties:
        host: {type: [string, 'null'], description: 'Name of the hypervisor host it is on, where it is one'}
        address: {type: string}
        reachable: {type: [boolean, 'null']}
        seenAt: {type: [string, 'null'], format: date-time}
        placement: {description: 'Of the arbiter, where a host''s agent runs it', $ref: '#/components/schemas/ArbiterState'}
    ArbiterState:
      type: object
      required: [kind, host, hostId, address, home, generation, since, cause, from, text, running, connectedTo, seenAt, detail, counted, stuck]
      properties:
        kind: {type: string, enum: [host, machine, none], description: 'host: a hypervisor host''s agent runs it; machine: none does, the pair has one on a machine without an agent, whose address is home, or none; none: a single node'}
        host: {type: [string, 'null']}
        hostId: {type: [string, 'null']}
        address: {type: [string, 'null']}
        home: {type: [string, 'null'], description: 'Address of the machine without an agent on which it belongs: when that is counted again, the host that stands in for it gives way'}
        generation: {type: integer, description: 'Grows by one with each placement'}
        since: {type: [string, 'null'], format: date-time}
        cause: {type: [string, 'null'], enum: [asked, host-dead, not-counted, host-work, host-removed, home-back, no-pair]}
        from: {type: [string, 'null'], description: Host that it was on before}
        text: {description: Why it is there, oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Translations'}]}
        running: {type: [boolean, 'null'], description: 'Its agent says that it runs; null: has not said anything yet'}
        connectedTo: {type: array, items: {type: string}, description: Database nodes to which it holds a connection}
        seenAt: {type: [string, 'null'], format: date-time}
        detail: {type: [string, 'null'], description: Why it does not run although it should}
        counted: {type: [boolean, 'null'], description: 'The database counts all three votes; null: not known, or not both databases are primary'}
        stuck: {type: boolean, description: 'It should be elsewhere, and no host can take it'}
        hosts:
          type: array
          items:
            type: object
            required: [host, hostId, eligible, obstacle, text]
            properties:
              host: {type: string}
              hostId: {type: string}
              eligible: {type: boolean}
              obstacle: {type: [string, 'null'], enum: [on-node, not-reporting, not-enabled, not-installed]}
              text: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Translations'}]}
    ArbiterHost:
      type: object
      required: [host, hostId]
      properties:
        host: {type: string}
        hostId: {type: string}
    ArbiterPreview:
      type: object
      required: [host, hostId, address, from, there, refusals]
      properties:
        host: {type: string}
        hostId: {type: string}
        address: {type: string}
        from: {type: [string, 'null'], description: Host that it is on now}
        there: {type: boolean, description: It is there already}
        refusals: {type: array, items: {type: object, required: [code, text], properties: {code: {type: string}, text: {$ref: '#/components/schemas/Translations'}}}}
    SwitchOver:
      type: object
      required: [at, cause, from, to, durationMillis, epoch, text]
      properties:
        at: {type: string, format: date-time, description: When the new leader began to act}
        cause: {type: string, enum: [first, planned, takeover, restart, stall], description: 'first: nobody led before; planned: handed over; takeover: the former leader has died, or was silent for a lease; restart: another process of the same node; stall: the same process, after the database stood still'}
        from: {type: [string, 'null']}
        to: {type: string}
        durationMillis: {type: [integer, 'null'], description: 'From the last sign of the former leader that the new one saw until it acted; null where it saw none'}
        epoch: {type: integer}
        text: {$ref: '#/components/schemas/Translations'}
    ManagementAlarm:
      type: object
      required: [code, node, text, detail, seenAt]
      properties:
        code: {type: string, examples: [no-spare-vote]}
        node: {type: string, description: The node that says so}
        text: {$ref: '#/components/schemas/Translations'}
        detail: {type: string, description: 'Figures and, where there is one, the command to give'}
        seenAt: {type: [string, 'null'], format: date-time}
    Lease:
      type: object
      description: Times of the host lease (safety argument, section 4)
      required: [profile, renewMillis, lossMillis, killMillis, watchdogMillis, inFlightMillis, expiryMillis, clockRateErrorPpm]
      properties:
        profile: {type: string, enum: [standard, fast, array, custom]}
        renewMillis: {type: integer}
        lossMillis: {type: integer}
        killMillis: {type: integer}
        watchdogMillis: {type: integer}
        inFlightMillis: {type: integer}
        expiryMillis: {type: integer}
        clockRateErrorPpm: {type: integer}
        worstCaseMillis: {type: integer, description: 'Least expiry that the inequality allows'}
    LeaseChange:
      type: object
      required: [profile]
      description: With `standard`, `fast` or `array` the profile alone; with `custom` every time.
      properties:
        profile: {type: string, enum: [standard, fast, array, custom]}
        renewMillis: {type: integer}
        lossMillis: {type: integer}
        killMillis: {type: integer}
        watchdogMillis: {type: integer}
        inFlightMillis: {type: integer}
        expiryMillis: {type: integer}
        clockRateErrorPpm: {type: integer}
    HostSums:
      type: object
      description: Of the hosts on all pages
      required: [healthy, cpuCores, cpuPlacedCores, memoryBytes, memoryPlacedBytes]
      properties:
        healthy: {type: integer, description: 'They report, and no plane of theirs is degraded or at fault'}
        cpuCores: {type: integer}
        cpuPlacedCores: {type: integer}
        memoryBytes: {type: integer}
        memoryKeptBytes: {type: integer, description: 'The part of memoryBytes that guests cannot have, with the overhead of the VMs there'}
        memoryPlacedBytes: {type: integer}
    Cluster:
      type: object
      required: [id, name, lease, acceptWithoutWatchdog]
      properties:
        id: {type: string}
        name: {type: string}
        architecture: {$ref: '#/components/schemas/Architecture'}
        networks: {type: array, items: {type: string}, description: Those that any of its hosts has}
        racks: {type: array, items: {type: string}, description: Those in which its hosts stand}
        sites: {type: array, items: {type: string}, description: 'Those at which its hosts stand. With two or more, the cluster is stretched'}
        lease: {$ref: '#/components/schemas/Lease'}
        acceptWithoutWatchdog: {type: boolean, description: 'Accept an expired lease as proof for hosts without a watchdog (weaker bound)'}
        shutdownPolicy: {$ref: '#/components/schemas/ShutdownPolicy'}
        degradedAction: {$ref: '#/components/schemas/DegradedAction'}
        hardwareAction: {$ref: '#/components/schemas/HardwareAction'}
        managementSites: {type: object, additionalProperties: {type: string}, description: 'By address, the site of each management node or arbiter that is no host. A change keeps the other addresses; an empty site removes one'}
        antiSpoofing: {type: object, additionalProperties: {type: boolean}, description: 'For each network of Linux bridges, whether its guests send only from their own MAC addresses and have no VLANs. A new network has true'}
        moves: {$ref: '#/components/schemas/MoveSettings'}
        haMode: {$ref: '#/components/schemas/HaMode'}
        missedReports: {type: integer, minimum: 3, maximum: 100, description: Silence alone decides nothing before this many missed reports}
        startsPerHost: {type: integer, minimum: 1, maximum: 1000, description: At most this many starts under way on one host}
        startTimeoutMillis: {type: integer, minimum: 1000, maximum: 600000, description: A start without an answer is sent again after this}
        storageWaitMillis: {type: integer, minimum: 5000, maximum: 3600000, description: "How long guests wait on a host that alone is silent on a datastore, and how long hosts are waited for after a common outage"}
        patienceMillis: {type: integer, minimum: 3000, maximum: 300000, description: 'How long a host may be cut off before HA ends its guests, where nothing tells why (default 15000)'}
        powerOnAfterFence: {type: boolean, description: 'A host that HA has switched off is switched on again, unless that happened twice in a day (default true)'}
        powerOffOnHang: {type: boolean, description: 'A silent host is switched off 2 s after its sign of life has stopped (default false)'}
        cpuOvercommit: {type: number, minimum: 0.1, maximum: 100, description: Virtual cores per physical core}
        memoryOvercommit: {type: number, minimum: 0.1, maximum: 10}
        hostMemory: {$ref: '#/components/schemas/HostMemory'}
        placementScore: {$ref: '#/components/schemas/PlacementScore'}
        brake: {$ref: '#/components/schemas/Brake'}
        reserve: {$ref: '#/components/schemas/ReservePolicy'}
        balancing: {$ref: '#/components/schemas/BalancingMode'}
        reportIntervalMillis: {type: integer}
    NewCluster:
      type: object
      required: [name]
      properties:
        name: {type: string}
        lease: {$ref: '#/components/schemas/LeaseChange'}
        acceptWithoutWatchdog: {type: boolean}
        shutdownPolicy: {$ref: '#/components/schemas/ShutdownPolicy'}
        degradedAction: {$ref: '#/components/schemas/DegradedAction'}
        hardwareAction: {$ref: '#/components/schemas/HardwareAction'}
        managementSites: {type: object, additionalProperties: {type: string}, description: 'By address, the site of each management node or arbiter that is no host. A change keeps the other addresses; an empty site removes one'}
        moves: {$ref: '#/components/schemas/MoveSettings'}
        haMode: {$ref: '#/components/schemas/HaMode'}
        missedReports: {type: integer, minimum: 3, maximum: 100, description: Silence alone decides nothing before this many missed reports}
        startsPerHost: {type: integer, minimum: 1, maximum: 1000, description: At most this many starts under way on one host}
        startTimeoutMillis: {type: integer, minimum: 1000, maximum: 600000, description: A start without an answer is sent again after this}
        storageWaitMillis: {type: integer, minimum: 5000, maximum: 3600000, description: "How long guests wait on a host that alone is silent on a datastore, and how long hosts are waited for after a common outage"}
        patienceMillis: {type: integer, minimum: 3000, maximum: 300000, description: 'How long a host may be cut off before HA ends its guests, where nothing tells why (default 15000)'}
        powerOnAfterFence: {type: boolean, description: 'A host that HA has switched off is switched on again, unless that happened twice in a day (default true)'}
        powerOffOnHang: {type: boolean, description: 'A silent host is switched off 2 s after its sign of life has stopped (default false)'}
        cpuOvercommit: {type: number, minimum: 0.1, maximum: 100, description: Virtual cores per physical core}
        memoryOvercommit: {type: number, minimum: 0.1, maximum: 10}
        hostMemory: {$ref: '#/components/schemas/HostMemory'}
        placementScore: {$ref: '#/components/schemas/PlacementScore'}
        brake: {$ref: '#/components/schemas/Brake'}
        reserve: {$ref: '#/components/schemas/ReservePolicy'}
        balancing: {$ref: '#/components/schemas/BalancingMode'}
    ShutdownPolicy:
      type: string
      description: What becomes of the VMs of a host that is shut down or rebooted in an orderly way
      enum: [conditional, failover, freeze, migrate]
    DegradedAction:
      type: string
      description: What happens when a plane of a host works, but badly. No VM is ever stopped for that; `evacuate` moves away live what uses the degraded part
      enum: [alarm, evacuate]
    HardwareAction:
      type: string
      description: What happens when a power supply, a fan or the memory of a host fails, or it runs hot. `evacuate` also moves its VMs away live
      enum: [alarm, evacuate]
    MoveSettings:
      type: object
      description: How guests move live. In a request, what is left out stays.
      properties:
        network: {type: string, description: 'An IPv4 network, such as `10.0.9.0/24`; empty: the management network'}
        streams: {type: integer, minimum: 1, maximum: 16, description: Connections that carry one guest's memory}
        longestPauseMillis: {type: integer, minimum: 100, maximum: 60000, description: The last pause of a busy guest may grow to this}
    HaMode:
      type: string
      description: '`freeze` and `ignore` pause HA: nothing is started, stopped, moved or fenced by itself until it is `active` again; what failed meanwhile is made up for then. Under `freeze` starts, stops, moves and drains that are asked for wait for that too, and a forced stop, a cold move and an orderly shutdown of a host are refused; under `ignore` they act at once, and a VM that failed can be started by hand once its former run is proven to have ended'
      enum: [active, freeze, ignore]
    ReservePolicy:
      type: object
      description: The failures for which the cluster keeps room. The line `reserve` of `/readiness` says whether the room is there
      properties:
        hosts: {type: integer, minimum: 0, maximum: 3, description: So many hosts may fail together}
        rack: {type: boolean, description: All hosts of any one rack may fail together}
        site: {type: boolean, description: All hosts of any one site may fail together}
        admission: {type: string, enum: [warn, refuse], description: What happens to a start that leaves the reserve unproven. Restarts by HA are never refused}
    Brake:
      type: object
      description: While more than this share of the hosts, and at least so many, fail within the window, forced power-off waits
      properties:
        sharePercent: {type: integer, minimum: 1, maximum: 100}
        minimumHosts: {type: integer, minimum: 2}
        windowMillis: {type: integer, minimum: 1000, maximum: 3600000}
    ClusterChange:
      type: object
      properties:
        name: {type: string}
        lease: {$ref: '#/components/schemas/LeaseChange'}
        acceptWithoutWatchdog: {type: boolean}
        shutdownPolicy: {$ref: '#/components/schemas/ShutdownPolicy'}
        degradedAction: {$ref: '#/components/schemas/DegradedAction'}
        hardwareAction: {$ref: '#/components/schemas/HardwareAction'}
        managementSites: {type: object, additionalProperties: {type: string}, description: 'By address, the site of each management node or arbiter that is no host. A change keeps the other addresses; an empty site removes one'}
        antiSpoofing: {type: object, additionalProperties: {type: boolean}, description: 'Switches the anti-spoofing of the named networks of Linux bridges, also for the guests that run'}
        moves: {$ref: '#/components/schemas/MoveSettings'}
        haMode: {$ref: '#/components/schemas/HaMode'}
        missedReports: {type: integer, minimum: 3, maximum: 100, description: Silence alone decides nothing before this many missed reports}
        startsPerHost: {type: integer, minimum: 1, maximum: 1000, description: At most this many starts under way on one host}
        startTimeoutMillis: {type: integer, minimum: 1000, maximum: 600000, description: A start without an answer is sent again after this}
        storageWaitMillis: {type: integer, minimum: 5000, maximum: 3600000, description: "How long guests wait on a host that alone is silent on a datastore, and how long hosts are waited for after a common outage"}
        patienceMillis: {type: integer, minimum: 3000, maximum: 300000, description: 'How long a host may be cut off before HA ends its guests, where nothing tells why (default 15000)'}
        powerOnAfterFence: {type: boolean, description: 'A host that HA has switched off is switched on again, unless that happened twice in a day (default true)'}
        powerOffOnHang: {type: boolean, description: 'A silent host is switched off 2 s after its sign of life has stopped (default false)'}
        cpuOvercommit: {type: number, minimum: 0.1, maximum: 100, description: Virtual cores per physical core}
        memoryOvercommit: {type: number, minimum: 0.1, maximum: 10}
        hostMemory: {$ref: '#/components/schemas/HostMemory'}
        placementScore: {$ref: '#/components/schemas/PlacementScore'}
        brake: {$ref: '#/components/schemas/Brake'}
        reserve: {$ref: '#/components/schemas/ReservePolicy'}
        balancing: {$ref: '#/components/schemas/BalancingMode'}
    RuleKind:
      type: string
      description: |
        `together`: its VMs run on one host. `apart`: on different hosts. `vm-host`: its VMs run on these hosts, the one of the highest priority first. `depends-on`: a VM starts only after others are ready.
      enum: [together, apart, vm-host, depends-on]
    FenceOrder:
      type: object
      required: [actor, kill, hold, held]
      properties:
        actor: {type: string}
        kill: {type: boolean}
        hold: {type: boolean}
        held: {type: boolean, description: 'The guest can write no more, and the VM is not started until it is released'}
    Fence:
      type: object
      required: [vm, run, ended, held, mayAnswerOn]
      properties:
        vm: {$ref: '#/components/schemas/Reference'}
        run: {type: integer, format: int64, description: 'The run that this answer is about; 0: the VM has never run'}
        ended: {type: boolean, description: 'The guest of that run, and every earlier one, can neither write nor answer, and never will again'}
        held: {type: boolean, description: The VM is not started until it is released}
        reserveWarning: {$ref: '#/components/schemas/Text', description: Only in the answer to a release whose start leaves the reserve unproven}
        presentRun: {type: integer, format: int64, description: Only while a guest of the VM may run}
        mayAnswerOn: {type: array, items: {$ref: '#/components/schemas/Reference'}, description: 'Hosts with a run that can write no more, but is not proven to be silent'}
        order: {$ref: '#/components/schemas/FenceOrder'}
        proof:
          type: object
          description: Of the latest guest that has ended
          required: [kind, run, host, at]
          properties:
            kind: {type: string, enum: [powered-off, process-ended, lease-expired, operator-confirmed]}
            run: {type: integer, format: int64}
            host: {$ref: '#/components/schemas/Reference'}
            at: {type: string, format: date-time}
    Probe:
      type: object
      required: [kind]
      properties:
        kind: {type: string, enum: [tcp, http, https, command]}
        port: {type: integer, minimum: 0, maximum: 65535, description: 'Needed for tcp; 80 for http, 443 for https; 0 for a command'}
        path: {type: string, description: 'Of http and https; a status of 200 to 399 is an answer. All but global administrators read `…`'}
        command: {type: array, items: {type: string}, description: 'A program and its arguments, which the guest agent runs; exit code 0 is an answer. All but global administrators read `…`'}
        from: {type: string, enum: [host, manager], default: host, description: 'Who connects: the host of the VM, or the leading manager'}
        timeoutMillis: {type: integer, minimum: 100, maximum: 20000, default: 2000}
    ServiceNeeds: {type: string, enum: [all, any], description: Which of its VMs must answer}
    ServiceChange:
      type: object
      required: [vms, probe]
      properties:
        vms:
          type: array
          items:
            type: object
            required: [vm]
            properties:
              vm: {type: string}
              address: {type: string, description: 'Left out: the first one that its guest agent tells'}
        probe: {$ref: '#/components/schemas/Probe'}
        needs: {$ref: '#/components/schemas/ServiceNeeds'}
        recoveryMillis: {type: integer, minimum: 0, maximum: 86400000, description: 'It is to answer this soon after the loss of any host or rack; 0: no such time'}
        resetAfterMillis: {type: integer, minimum: 0, maximum: 86400000, description: 'A guest that has answered and then fails for so long is reset; at least 30000. 0: never'}
    Service:
      type: object
      required: [name, cluster, vms, probe, needs, recoveryMillis, resetAfterMillis, state, since]
      properties:
        name: {type: string}
        cluster: {$ref: '#/components/schemas/Reference'}
        vms:
          type: array
          items:
            type: object
            required: [vm, address, state]
            properties:
              vm: {$ref: '#/components/schemas/Reference'}
              address: {type: string}
              state: {type: string, enum: [answers, silent, unknown, 'off']}
              why: {$ref: '#/components/schemas/Text'}
              bootMillis: {type: integer, description: 'From its start to its first answer: the slowest of its last five'}
        probe: {$ref: '#/components/schemas/Probe'}
        needs: {$ref: '#/components/schemas/ServiceNeeds'}
        recoveryMillis: {type: integer}
        resetAfterMillis: {type: integer}
        state: {type: string, enum: [starting, up, down, 'off', unknown]}
        since: {type: string, format: date-time}
        prediction: {$ref: '#/components/schemas/ReadinessCheck', description: 'Only with a recovery time, and not in the answer to a write'}
        predictedMillis: {type: integer, format: int64, description: After the worst loss of a host or a rack}
    ServiceOutage:
      type: object
      required: [name]
      properties:
        name: {type: string}
        downMillis: {type: integer, format: int64, description: Missing while it does not answer yet}
        late: {type: boolean, description: That was longer than its recovery time}
    FailoverRecord:
      type: object
      required: [id, cluster, failovers, from, to, steps, starts, complete, sizeBytes]
      properties:
        id: {type: string}
        cluster: {type: string, description: Its name at that time}
        failovers: {type: array, items: {type: string}}
        from: {type: string, format: date-time}
        to: {type: string, format: date-time}
        steps: {type: integer}
        starts: {type: integer}
        complete: {type: boolean, description: 'False: its last steps were cut off, because it would have been too large'}
        sizeBytes: {type: integer, format: int64}
    FailoverRecords:
      type: object
      required: [key, items]
      properties:
        key: {type: string, description: 'SHA-256 of the key that signs them, for `holdfast verify --key`'}
        items: {type: array, items: {$ref: '#/components/schemas/FailoverRecord'}}
    Rule:
      type: object
      required: [name, cluster, kind]
      properties:
        name: {type: string}
        cluster: {$ref: '#/components/schemas/Reference'}
        kind: {$ref: '#/components/schemas/RuleKind'}
        strict: {type: boolean, description: 'True: holds in every placement, and a VM waits rather than break it. False: given up before a VM stays down'}
        vms: {type: array, items: {$ref: '#/components/schemas/Reference'}}
        hosts:
          type: array
          items:
            type: object
            required: [host, priority]
            properties: {host: {$ref: '#/components/schemas/Reference'}, priority: {type: integer}}
        vm: {$ref: '#/components/schemas/Reference', description: 'depends-on: the VM that waits'}
        dependsOn: {type: array, items: {$ref: '#/components/schemas/Reference'}}
        bySite: {type: boolean, description: 'apart: at different sites'}
        sites: {type: array, items: {$ref: '#/components/schemas/SitePriority'}, description: 'vm-host: the rule names these, and `hosts` are their present hosts'}
    SitePriority:
      type: object
      required: [site]
      properties: {site: {type: string}, priority: {type: integer, minimum: 0, maximum: 1000, default: 0, description: Higher is preferred}}
    RuleChange:
      type: object
      required: [kind]
      description: '`together` and `apart` need vms (two or more), `vm-host` vms and hosts, `depends-on` vm and dependsOn'
      properties:
        kind: {$ref: '#/components/schemas/RuleKind'}
        strict: {type: boolean, default: true}
        vms: {type: array, items: {type: string}, description: Names or ids}
        hosts:
          type: array
          items:
            type: object
            required: [host]
            properties: {host: {type: string, description: Name or id}, priority: {type: integer, minimum: 0, maximum: 1000, default: 0, description: Higher is preferred}}
        vm: {type: string}
        dependsOn: {type: array, items: {type: string}}
        bySite: {type: boolean, description: 'apart: at different sites'}
        sites: {type: array, items: {$ref: '#/components/schemas/SitePriority'}, description: 'vm-host: in place of `hosts`'}
    PlacementScore:
      type: string
      description: |
        How hosts that may take a VM are compared. `fewest-vms`: VMs on the host. `configured-size`: share of CPU or memory that its VMs are configured to have. `runtime-load`: share of CPU that is really in use, smoothed over half a minute.
      enum: [fewest-vms, configured-size, runtime-load]
    PolicyRowName:
      type: string
      description: State of the management, the storage and the business plane
      enum: [ok-ok-ok, ok-ok-fault, ok-fault-ok, ok-fault-fault, fault-ok-ok, fault-ok-fault, fault-fault-ok, fault-fault-fault]
    PolicyAction:
      type: string
      description: |
        `keep`: runs on. `migrate-or-keep`: moved live; where it cannot be, it runs on with an alarm. `migrate-or-restart`: moved live; stopped and restarted elsewhere when it cannot be moved live.
        `stop-and-restart`: stopped by its agent, over the network or the storage mailbox, and restarted elsewhere. `restart-when-proven`: restarted elsewhere once its host is proven isolated.
      enum: [keep, migrate-or-keep, migrate-or-restart, stop-and-restart, restart-when-proven]
    Policy:
      type: object
      required: [cluster, vm, rows]
      properties:
        cluster: {$ref: '#/components/schemas/Reference'}
        vm: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Reference'}]}
        rows: {type: array, items: {$ref: '#/components/schemas/PolicyRow'}}
    PolicyRow:
      type: object
      required: [row, management, storage, business, action, beneath, source, locked, choices]
      properties:
        row: {$ref: '#/components/schemas/PolicyRowName'}
        management: {type: string, enum: [ok, fault]}
        storage: {type: string, enum: [ok, fault]}
        business: {type: string, enum: [ok, fault]}
        action: {$ref: '#/components/schemas/PolicyAction'}
        beneath: {$ref: '#/components/schemas/PolicyAction', description: 'What would count without this setting: the default, for a VM the cluster''s action'}
        source: {type: string, enum: [default, cluster, vm], description: Who set it}
        locked: {type: boolean}
        choices: {type: array, items: {$ref: '#/components/schemas/PolicyAction'}, description: The actions that this row may have}
    PolicyChange:
      type: object
      required: [actions]
      properties:
        actions:
          type: object
          description: Action by name of the row
          propertyNames: {$ref: '#/components/schemas/PolicyRowName'}
          additionalProperties: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/PolicyAction'}]}
    PolicyPreview:
      type: object
      required: [rows, items]
      properties:
        rows:
          type: array
          description: Rows that would change
          items:
            type: object
            required: [row, now, then, vms]
            properties:
              row: {$ref: '#/components/schemas/PolicyRowName'}
              now: {$ref: '#/components/schemas/PolicyAction'}
              then: {$ref: '#/components/schemas/PolicyAction'}
              vms: {type: integer, description: VMs for which it would count}
        items:
          type: array
          description: VMs that would be treated otherwise right now, by the planes of their hosts as they are
          items:
            type: object
            required: [vm, host, row, now, then]
            properties:
              vm: {$ref: '#/components/schemas/Reference'}
              host: {$ref: '#/components/schemas/Reference'}
              row: {$ref: '#/components/schemas/PolicyRowName'}
              now: {$ref: '#/components/schemas/PolicyAction'}
              then: {$ref: '#/components/schemas/PolicyAction'}
    PlaneState: {type: string, enum: [ok, degraded, fault, unknown]}
    Plane:
      type: object
      required: [state]
      properties:
        state: {$ref: '#/components/schemas/PlaneState'}
        since: {type: [string, 'null'], format: date-time}
        detail: {type: [string, 'null']}
        reasons: {type: array, items: {$ref: '#/components/schemas/Text'}, description: 'Why it is degraded, as long as that counts'}
    StoragePlane:
      type: object
      required: [state, datastores]
      properties:
        state: {$ref: '#/components/schemas/PlaneState', description: The worst of its datastores}
        reasons: {type: array, items: {$ref: '#/components/schemas/Text'}, description: 'Why it is degraded, as long as that counts'}
        since: {type: [string, 'null'], format: date-time}
        datastores:
          type: array
          items:
            type: object
            required: [datastore, state]
            properties:
              datastore: {$ref: '#/components/schemas/Reference'}
              state: {$ref: '#/components/schemas/PlaneState'}
              since: {type: [string, 'null'], format: date-time}
              held: {type: boolean}
              generation: {type: integer}
              sequence: {type: integer}
              ageMillis: {type: integer, description: 'Age of the host''s own lease when it was last reported; -1: never renewed'}
              lastWriteMillis: {type: integer}
              error: {type: [string, 'null']}
    NetworkProfile:
      type: object
      required: [networks]
      properties:
        revision: {type: integer, format: int64, description: 'If given, the profile must still have this revision. 0: none is stored, and this one shows what the hosts have'}
        bond: {type: string, enum: [active-backup, lacp], description: 'Of every bond. Left out: active-backup'}
        gateway: {type: string, description: 'In the management network; empty: none'}
        networks: {type: array, items: {$ref: '#/components/schemas/ProfileNetwork'}}
    ProfileNetwork:
      type: object
      required: [role, adapters]
      properties:
        role: {type: string, enum: [management, storage, migration, guest], description: The guest network is the bridge vmbr0}
        adapters: {type: array, items: {type: string}, description: 'Two or more make a bond. A host that has entries of the form HOST:NAME takes only those'}
        vlan: {type: integer, minimum: 0, maximum: 4094, x-check-range: true, description: '0: untagged'}
        mtu: {type: integer, minimum: 1280, maximum: 9216, x-check-range: true, description: 'Left out: 1500'}
        addresses: {type: string, description: 'A subnet such as `10.0.9.0/24`, or a range in it such as `10.0.9.11-10.0.9.99/24` for hosts that have no address there'}
    HostNetworks:
      type: object
      required: [hosts]
      properties:
        profile: {$ref: '#/components/schemas/NetworkProfile'}
        taskId: {type: string, description: The change that is under way}
        failure: {$ref: '#/components/schemas/Text'}
        hosts:
          type: array
          items:
            type: object
            required: [name, state, networks]
            properties:
              name: {type: string}
              state: {type: string, enum: [applied, differs, applying, manual, unknown], description: 'manual: it was set up by hand, and is left alone'}
              networks: {type: array, items: {$ref: '#/components/schemas/ProfileNetwork'}, description: With the host's own address}
    SwitchDefinition:
      type: object
      required: [uplinks]
      properties:
        revision: {type: integer, description: 'If given, the switch must still have this revision'}
        uplinks: {type: array, items: {type: string}, description: Network cards of each host}
        hostUplinks:
          type: array
          description: For hosts whose cards have other names
          items: {type: object, required: [host, uplinks], properties: {host: {type: string}, uplinks: {type: array, items: {type: string}}}}
        bond: {type: string, enum: [active-backup, lacp], description: 'Left out: active-backup'}
        mtu: {type: integer, description: '1280 to 9216; left out: 1500'}
        portGroups: {type: array, items: {$ref: '#/components/schemas/PortGroup'}}
    PortGroup:
      type: object
      required: [name]
      properties:
        name: {type: string, description: The network that VMs name}
        vlan: {type: integer, description: '1 to 4094; 0: untagged'}
        trunk: {type: string, description: 'VLANs that guests tag themselves, such as `10,20-29`'}
        antiSpoofing: {type: boolean, description: 'A VM may send only from its own MAC address. Default: true, except for a trunk, and for a port group that has it off already'}
        addresses:
          type: array
          description: A VM that is listed may send only from its listed IP addresses or subnets
          items: {type: object, required: [vm, address], properties: {vm: {type: string}, address: {type: string}}}
        firewall: {type: array, items: {$ref: '#/components/schemas/FirewallRule'}, description: 'The first rule that matches a new connection decides; without one it passes'}
    FirewallRule:
      type: object
      required: [action, direction, protocol]
      properties:
        action: {type: string, enum: [allow, deny]}
        direction: {type: string, enum: [in, out], description: As the VM sees it}
        protocol: {type: string, enum: [any, tcp, udp, icmp]}
        ports: {type: string, description: 'Destination port or range, such as `8000-8099`; empty: any'}
        remote: {type: string, description: 'Address or subnet of the other side; empty: any'}
        vm: {type: string, description: 'Empty: every VM of the port group'}
    Switch:
      type: object
      required: [name, removing, definition, hosts, vms]
      properties:
        name: {type: string}
        removing: {type: boolean}
        definition: {$ref: '#/components/schemas/SwitchDefinition'}
        failure: {$ref: '#/components/schemas/Text'}
        hosts: {type: array, items: {$ref: '#/components/schemas/SwitchHost'}}
        vms: {type: object, description: Names of VMs by port group, additionalProperties: {type: array, items: {type: string}}}
        taskId: {type: string, description: Only in an answer that begins a task}
    SwitchHost:
      type: object
      required: [name, state, error, uplinks]
      properties:
        name: {type: string}
        state: {type: string, enum: [unknown, pending, applying, applied]}
        error: {type: string, description: Why its Open vSwitch cannot be read}
        uplinks:
          type: array
          items:
            type: object
            required: [name, verdict, active, speedMegabits, switchPort]
            properties:
              name: {type: string}
              verdict: {type: string, enum: [ok, degraded, isolated, down]}
              active: {type: boolean, description: It carries traffic now}
              speedMegabits: {type: integer, description: '0: unknown'}
              switchPort: {type: string, description: 'The physical switch and its port, by LLDP; empty: unknown'}
    HostNetwork:
      type: object
      required: [name, bridge]
      properties:
        name: {type: string}
        bridge: {type: string}
        uplinks: {type: array, items: {type: string}}
    BridgeState:
      type: object
      required: [network, bridge]
      properties:
        network: {type: string}
        bridge: {type: string}
        mtu: {type: integer, description: 'The smallest on the way from the bridge to its uplinks; absent: unknown'}
        uplinksDown: {type: boolean, description: Only while none of its uplinks carries the network}
        fault: {$ref: '#/components/schemas/Text', description: 'Only while the bridge is missing or down, or does not lead to its uplinks'}
    Host:
      type: object
      required: [id, name, cluster, address, leaseSlot, initiator, networks, state, maintenance, agent, planes, power, watchdog, capacity, vmCount]
      properties:
        id: {type: string}
        name: {type: string}
        cluster: {$ref: '#/components/schemas/Reference'}
        address: {type: string}
        rack: {type: string, description: 'Name of its rack; empty: not known'}
        site: {type: string, description: 'Its site in a stretched cluster; empty: not known'}
        leaseSlot: {type: integer}
        initiator: {type: string, description: 'The iSCSI name by which this host logs in to storage, for an array''s access list'}
        networks: {type: array, items: {$ref: '#/components/schemas/HostNetwork'}}
        bridges: {type: array, items: {$ref: '#/components/schemas/BridgeState'}, description: 'As its agent reports them; none while it is silent'}
        reportedAddress: {type: string, description: From which its agent reaches the managers}
        bmc:
          oneOf:
            - {type: 'null'}
            - type: object
              description: With the kind `pdu`, address and username are empty
              required: [address, port, username]
              properties:
                kind: {$ref: '#/components/schemas/BmcKind'}
                address: {type: string}
                port: {type: integer}
                username: {type: string}
                certificate: {type: string, description: "SHA-256 of a Redfish BMC's certificate; no other one is accepted. Else empty"}
                timeoutMillis: {type: integer}
                outlets: {type: array, items: {$ref: '#/components/schemas/Outlet'}}
        moveAddress: {type: [string, 'null'], description: "Its address in the cluster's network for moves. Null: it has none there, and the management network stands in"}
        hardware: {$ref: '#/components/schemas/HostHardware'}
        qualification:
          description: 'Null: this machine was never measured'
          oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Qualification'}]
        state:
          type: string
          description: The host in one word. `new` has never connected.
          enum: [new, ok, suspect, dead, partitioned, storage-lost, uplink-lost, agent-down, manager-side, returning]
        stateSince: {type: [string, 'null'], format: date-time}
        maintenance: {type: boolean, description: It takes no VMs by the operator's wish}
        work:
          description: Maintenance, or an orderly shutdown or reboot, under way, and how far it is
          oneOf: [{type: 'null'}, {$ref: '#/components/schemas/HostWork'}]
        agent:
          type: object
          required: [state]
          properties:
            state: {type: string, enum: [never, connected, silent]}
            since: {type: [string, 'null'], format: date-time}
            version: {type: [string, 'null']}
            bootId: {type: [string, 'null']}
            libvirtConnected: {type: [boolean, 'null']}
        planes:
          type: object
          required: [management, storage, business]
          properties:
            management: {$ref: '#/components/schemas/Plane'}
            storage: {$ref: '#/components/schemas/StoragePlane'}
            business: {$ref: '#/components/schemas/Plane'}
        power:
          type: object
          required: [state]
          properties:
            state: {type: string, enum: [none, unknown, 'on', 'off', unreachable, wrong-password], description: '`none`: no BMC configured'}
            since: {type: [string, 'null'], format: date-time}
            reason: {type: [string, 'null']}
            signOfLife: {type: boolean, description: 'Its BMC has shown a sign of life in this boot, so HA can tell a hang from a lost network'}
            fencedAt: {type: [string, 'null'], format: date-time, description: 'When HA last switched it off; null: never'}
        watchdog:
          type: object
          required: [armed]
          properties: {armed: {type: boolean}, path: {type: [string, 'null']}, timeoutMillis: {type: [integer, 'null']}}
        capacity:
          type: object
          required: [cpuCores, memoryBytes]
          properties:
            cpuCores: {type: integer}
            memoryBytes: {type: integer}
            cpuPlacedCores: {type: integer}
            memoryKeptBytes: {type: integer, description: 'The part of memoryBytes that guests cannot have, with the overhead of the VMs there'}
            memoryPlacedBytes: {type: integer}
            cpuLoadCores: {type: number}
            memoryUsedBytes: {type: integer}
            accelerator: {type: [string, 'null'], description: kvm or tcg}
        architecture: {type: string, description: 'x86_64 or aarch64; absent until its agent has connected'}
        vmCount: {type: integer}
        taskId: {type: string, description: Only in an answer that begins a task}
    NewBmc:
      type: object
      description: |
        A BMC with address, username and password; outlets; or both. Without kind and port, Redfish is tried, then IPMI.
        When a host is changed, `timeoutMillis` and `outlets` stay if they are left out. Without an address its BMC stays, unless the kind is `pdu`.
      properties:
        kind: {$ref: '#/components/schemas/BmcKind'}
        address: {type: string}
        port: {type: integer, description: 'Default: 443 for Redfish, 623 for IPMI'}
        username: {type: string}
        password: {type: string}
        timeoutMillis: {type: integer, minimum: 2000, maximum: 120000, description: 'One question or command may take so long. Default: 20000'}
        outlets: {type: array, maxItems: 8, items: {$ref: '#/components/schemas/NewOutlet'}, description: 'All that feed the host, or none'}
    BmcKind: {type: string, enum: [ipmi, redfish, pdu], description: '`pdu`: the host has outlets alone'}
    Outlet:
      type: object
      required: [agent, address, port, username, plug]
      properties:
        agent: {type: string}
        address: {type: string}
        port: {type: integer, description: "0: the agent's usual one"}
        username: {type: string}
        plug: {type: string}
    NewOutlet:
      type: object
      description: An outlet of a power distribution unit
      required: [agent, address, plug]
      properties:
        agent: {type: string, description: 'Of fence-agents, without `fence_`', examples: [apc_snmp]}
        address: {type: string}
        port: {type: integer, minimum: 0, maximum: 65535, description: "Default: the agent's usual one"}
        username: {type: string}
        password: {type: string, description: 'Or the SNMP community. Left out: that of an outlet of this host with the same agent, address, port and username; else none'}
        plug: {type: string}
    HostHardware:
      type: object
      required: [faults, correctedMemoryErrors, hugePagePoolBytes]
      properties:
        faults:
          type: array
          description: What its BMC has last named as failed or failing
          items:
            type: object
            required: [kind, part]
            properties:
              kind: {type: string, enum: [power-supply, fan, heat, memory]}
              part: {type: string}
        correctedMemoryErrors: {type: integer, description: Within the last 24 hours}
        hugePagePoolBytes: {type: integer, description: Memory that somebody has set aside as huge pages}
    Qualification:
      type: object
      description: What was measured of a host on site. A figure that is absent was not measured.
      required: [at, leaseWrites]
      properties:
        at: {type: string, format: date-time, description: Of the latest figure}
        watchdogAskedMillis: {type: integer, description: The time that the watchdog reported}
        watchdogResetMillis: {type: integer, description: 'From its last food to the reset; -1: none came'}
        bmcAnswerMillis: {type: integer, description: One reading of the power}
        powerOffMillis: {type: integer, description: From the command until the power read as off}
        leaseWrites:
          type: array
          items:
            type: object
            required: [datastore, medianMicros, worstMicros]
            properties:
              datastore: {$ref: '#/components/schemas/Reference'}
              medianMicros: {type: integer}
              worstMicros: {type: integer}
        preemptMillis: {type: integer, description: Until a SAN had taken this host's key out of its reservation}
        moveBytesPerSecond: {type: integer}
    Selftest:
      type: object
      required: [id, cluster, actor, began, result, passed, steps, hosts, datastores, findings, objects]
      properties:
        id: {type: string}
        cluster: {type: string}
        actor: {type: string}
        began: {type: string, format: date-time}
        ended: {type: string, format: date-time}
        result: {type: string, enum: [running, passed, failed, incomplete, interrupted], description: 'Incomplete: no step has failed, but one of a host or datastore was skipped'}
        passed: {type: boolean}
        steps: {type: integer}
        hosts: {type: array, items: {$ref: '#/components/schemas/SelftestCounts'}}
        datastores: {type: array, items: {$ref: '#/components/schemas/SelftestCounts'}}
        findings: {type: array, items: {$ref: '#/components/schemas/SelftestStep'}, description: The first 50 steps that have failed and the first 50 that were skipped}
        objects: {type: array, items: {$ref: '#/components/schemas/SelftestObject'}, description: What it has made and not yet deleted}
    SelftestCounts:
      type: object
      required: [name, passed, failed, skipped]
      properties: {name: {type: string}, passed: {type: integer}, failed: {type: integer}, skipped: {type: integer}}
    SelftestStep:
      type: object
      required: [number, title, result]
      properties:
        number: {type: integer, minimum: 1, x-check-range: true, description: A step that is sent again counts once}
        title: {$ref: '#/components/schemas/TaskWords'}
        result: {type: string, enum: [passed, failed, skipped]}
        host: {type: string}
        datastore: {type: string}
        cause: {$ref: '#/components/schemas/TaskWords'}
    SelftestObject:
      type: object
      required: [kind, name]
      properties:
        kind: {type: string, enum: [vm, volume, backups]}
        name: {type: string}
        id: {type: string, description: 'For backups, that of their VM. Empty while the object is being made'}
        place: {type: string, description: 'The repository of backups, or the datastore and file of a volume'}
    QualifyReport:
      type: object
      required: [id, host, actor, began, result, steps]
      properties:
        id: {type: string, description: Also that of its task}
        host: {type: string}
        actor: {type: string}
        began: {type: string, format: date-time}
        ended: {type: string, format: date-time}
        result: {type: string, enum: [running, passed, failed, interrupted]}
        steps: {type: array, items: {$ref: '#/components/schemas/QualifyStep'}}
    QualifyStep:
      type: object
      required: [kind, title, result, finding]
      properties:
        kind: {type: string, examples: [lease-writes, bmc, sign-of-life, move, preemption, watchdog, power-off]}
        title: {$ref: '#/components/schemas/Text'}
        result: {type: string, enum: [running, passed, failed, skipped]}
        finding: {$ref: '#/components/schemas/Text'}
    NewHost:
      type: object
      required: [name, address]
      properties:
        name: {type: string}
        cluster: {type: string, description: 'Name or id. Default: the one called `default`, or else the only one'}
        address: {type: string, description: 'Management address; the agent''s probe port is 7420 unless one is given (address:port)'}
        bmc: {$ref: '#/components/schemas/NewBmc'}
        networks: {type: array, items: {$ref: '#/components/schemas/HostNetwork'}}
    HostChange:
      type: object
      properties:
        name: {type: string}
        address: {type: string}
        rack: {type: string, description: 'Name of its rack; empty: not known'}
        site: {type: string, description: 'Its site in a stretched cluster; empty: not known'}
        bmc: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/NewBmc'}]}
        networks: {type: array, items: {$ref: '#/components/schemas/HostNetwork'}}
    Enrolment:
      type: object
      required: [hostId, hostName, managers, ca, certificate, key, agentProperties]
      properties:
        hostId: {type: string, description: Common name of the certificate}
        hostName: {type: string}
        managers: {type: array, items: {type: string}, examples: [['10.77.1.2:7443']]}
        ca: {type: string, description: PEM}
        certificate: {type: string, description: PEM}
        key: {type: string, description: 'PEM, PKCS #8'}
        agentProperties:
          type: string
          description: Lines for agent.properties (host.id, managers, and tls.* as files beside it named ca.pem, certificate.pem, key.pem)
    Datastore:
      type: object
      required: [id, name, cluster, hosts]
      properties:
        evacuating: {type: boolean, description: 'It is being emptied, and takes no new volumes'}
        id: {type: string}
        name: {type: string}
        cluster: {$ref: '#/components/schemas/Reference'}
        iscsi:
          type: object
          required: [portal, target, leaseLun]
          properties: {portal: {type: string}, target: {type: string}, leaseLun: {type: integer}, chapUsername: {type: [string, 'null']}}
        ceph:
          type: object
          required: [fsid, monitors, pool, username]
          properties: {fsid: {type: string}, monitors: {type: array, items: {type: string}}, pool: {type: string}, username: {type: string}}
        cephStatus: {$ref: '#/components/schemas/CephStatus'}
        copiedWhileRunning: {type: array, items: {type: string}, description: In the answer to a new address only. These VMs still ran when the copy was made}
        san:
          type: object
          description: One LUN that every host reaches over several paths
          required: [wwid, thin]
          properties:
            wwid: {type: string, description: As multipath -ll shows it}
            reservations: {type: boolean, description: The hosts reserve the LUN (SCSI-3)}
            thin: {type: boolean}
        sharedPath: {type: object, required: [path], properties: {path: {type: string}}}
        local: {type: boolean, description: '`sharedPath` is a folder of one host, so its VMs are not protected'}
        nfs:
          type: object
          description: An export that the hosts mount by themselves. `sharedPath` says where
          required: [server, export, version]
          properties: {server: {type: string}, export: {type: string}, version: {type: string, description: 'Empty: 3 if the server has it, else the newest of version 4'}}
        space:
          type: object
          description: Of a shared directory, a SAN or a Ceph pool, as a host sees it. Below 10 % free an alarm is raised, below 5 % nothing new is made there.
          required: [capacityBytes, freeBytes]
          properties: {capacityBytes: {type: integer}, freeBytes: {type: integer}, promisedBytes: {type: integer, description: 'Only in a GET: the full sizes of all disks and images there. Snapshots come on top'}}
        hosts:
          type: array
          description: How each host of the cluster reaches it
          items:
            type: object
            required: [host, state]
            properties:
              host: {$ref: '#/components/schemas/Reference'}
              state: {$ref: '#/components/schemas/PlaneState'}
              lastWriteMillis: {type: integer, description: How long its last lease write took; absent while it holds no lease}
              canBeLockedOut: {type: boolean, description: Only on a SAN with reservations; read from the LUN every 10 s}
              mount:
                type: object
                description: On NFS, also where people have mounted it; absent while the host does not report it
                required: [version, flaw, lockMillis]
                properties:
                  version: {type: string}
                  flaw: {type: string, enum: [none, soft, lasting-locks, lost-locks], description: "`soft`: a write may be given up, and land later. `lasting-locks`: a dead host's locks stay until it boots. `lost-locks`: guests stay paused after the server has dropped their locks"}
                  lockMillis: {type: integer, description: "The server keeps a dead host's locks for so long; 0: no lock holds a start up"}
              paths:
                type: array
                description: To the LUN of a SAN; absent while the host does not report them
                items:
                  type: object
                  required: [from, to, up]
                  properties:
                    from: {type: string, description: "The host's address for iSCSI, the fabric for Fibre Channel"}
                    to: {type: string, description: "The portal's address for iSCSI, the array's port for Fibre Channel"}
                    up: {type: boolean}
        leaseProfile: {type: string, enum: [standard, fast, array, custom]}
        survivesMillis: {type: integer, description: The pause of the storage that the leases outlast without a manager}
        survivesAnyPause: {type: boolean, description: "Every host has a lease with two legs, so guests wait for this datastore for any length of time"}
        inFlightMillis: {type: integer, description: How long the storage may hold the writes of an ended guest}
        restartWaitMillis: {type: integer, description: "How long the restart of an ordinary VM waits after the proof against its host: `inFlightMillis`, or 0 where every host has the storage refuse the former writer"}
    Chap:
      type: [object, 'null']
      description: The login at an iSCSI target; null for none
      required: [username, password]
      properties:
        username: {type: string, maxLength: 223}
        password: {type: string, minLength: 12, maxLength: 223}
    CephStatus:
      type: object
      description: Read every 10 s. Only the answers of /datastores have it, and only while Ceph answers.
      required: [health, reasons, replicas, minReplicas, failureDomain, degradedShare, recoveryBytesPerSecond, osds]
      properties:
        health: {$ref: '#/components/schemas/PlaneState'}
        reasons: {type: array, items: {type: string}, description: In Ceph's own words}
        replicas: {type: integer}
        minReplicas: {type: integer, description: With fewer replicas the pool stands still}
        failureDomain: {type: string}
        stretch: {type: string, enum: [both-sites, one-site], description: Only in stretch mode. `one-site` lasts until the other has caught up}
        witness: {type: string, enum: [ok, silent], description: Only where two hosts store the pool}
        degradedShare: {type: number, description: 'Share of missing replicas in the whole Ceph cluster, 0 to 1'}
        recoveryBytesPerSecond: {type: integer}
        osds:
          type: array
          items:
            type: object
            required: [id, host, up]
            properties:
              id: {type: integer}
              host: {type: string}
              up: {type: boolean}
              device: {type: string, description: Its name on the host at the OSD's last start}
              serial: {type: string, description: 'Vendor, model and serial number'}
              version: {type: string, description: Of Ceph}
              sizeBytes: {type: integer}
              usedBytes: {type: integer, description: Only in a Ceph that Holdfast has built}
              health: {type: string, enum: [good, failing, failed, unknown], description: '`good` and `failing` are by SMART. `failed`: its host runs, but the OSD does not'}
    DatastoreChange:
      type: object
      properties:
        nfs:
          type: object
          description: Server and export together are a new address. A version alone is tried by every connected host, and taken when it next mounts the export
          properties: {server: {type: string}, export: {type: string}, version: {type: string, enum: ['3', '4.0', '4.1', '4.2']}}
        sharedPath: {type: object, description: A new address of a directory or an NFS export, required: [path], properties: {path: {type: string}}}
        iscsi:
          type: object
          description: A new address of an iSCSI target. The disks keep their LUNs
          required: [portal, target]
          properties: {portal: {type: string}, target: {type: string}, leaseLun: {type: integer}}
        acceptOlder: {type: boolean, description: Take the new address although the copy there lacks later runs or volumes}
        ceph:
          type: object
          description: Other monitors of the same Ceph cluster, or another username with its key
          properties: {monitors: {type: array, items: {type: string}}, username: {type: string}, key: {type: string}}
        chap: {$ref: '#/components/schemas/Chap'}
        inFlightMillis: {type: integer, minimum: 0, maximum: 600000}
    Evacuation:
      type: object
      required: [items, neededBytes]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/EvacuationItem'}}
        neededBytes: {type: integer, format: int64, description: An estimate. A volume that cannot be measured counts with its size}
        availableBytes: {type: integer, format: int64, description: 'What the target can take; absent: unknown'}
        taskId: {type: string}
    EvacuationItem:
      type: object
      required: [kind, name, snapshots, neededBytes]
      properties:
        kind: {type: string, enum: [disk, replica, template, iso, volume]}
        name: {type: string, description: 'Of a disk: its VM and its id'}
        snapshots: {type: integer}
        neededBytes: {type: integer, format: int64}
        blocker: {$ref: '#/components/schemas/Text'}
    ForgottenDatastore:
      type: object
      required: [vms, volumes]
      properties:
        vms: {type: array, items: {type: string}, description: Names of the VMs that went with it}
        volumes: {type: array, items: {type: string}}
    DatastoreImport:
      type: object
      required: [datastore, definitionsFound, volumes, vms, otherVolumes]
      properties:
        datastore: {$ref: '#/components/schemas/Datastore'}
        definitionsFound: {type: boolean, description: 'False: no manager of 0.2.0 or later has had this datastore, so it names no VMs'}
        volumes: {type: integer, description: So many were imported}
        vms:
          type: array
          items:
            type: object
            required: [id, name, outcome, problem]
            properties:
              id: {type: string}
              name: {type: string}
              outcome: {type: string, enum: [started, imported, known, left-out]}
              problem:
                type: [object, 'null']
                required: [code, text]
                properties:
                  code: {type: string}
                  text: {$ref: '#/components/schemas/Translations'}
        otherVolumes: {type: array, items: {type: string}, description: 'What else lies there. A VM can get each as a disk, under this name'}
        warnings: {type: array, items: {$ref: '#/components/schemas/Text'}, description: What the imported VMs may lack}
    NewDatastore:
      type: object
      required: [name]
      description: Exactly one of san, iscsi, ceph, nfs and sharedPath.
      properties:
        ceph:
          type: object
          description: A pool with three replicas or more, in a Ceph cluster that exists
          required: [monitors, pool, username, key]
          properties:
            monitors: {type: array, minItems: 1, maxItems: 9, items: {type: string}, description: The default port is 3300}
            pool: {type: string}
            username: {type: string}
            key: {type: string, description: Of cephx}
        name: {type: string}
        cluster: {type: string, description: 'Name or id. Default: the one called `default`, or else the only one'}
        iscsi:
          type: object
          required: [portal, target, leaseLun]
          properties: {portal: {type: string}, target: {type: string}, leaseLun: {type: integer}, chap: {$ref: '#/components/schemas/Chap'}}
        san:
          type: object
          description: One LUN that every host reaches over several paths. It must be blank.
          required: [wwid]
          properties:
            wwid: {type: string, description: As multipath -ll shows it}
            reservations: {type: boolean, description: "The hosts reserve the LUN (SCSI-3), so that a failed one is locked out. Left out: as soon as the array passes a trial of preempt and abort. True: also without that command. False: never. It can't be changed later."}
            thin: {type: boolean, description: 'A disk takes room as its guest writes. False: each disk and snapshot takes the whole size at once. Default: true'}
        sharedPath: {type: object, required: [path], properties: {path: {type: string}}}
        local: {type: boolean, description: "`sharedPath` is a folder of the cluster's only host. Hosts that join later do not get it"}
        nfs:
          type: object
          description: An export that every host mounts by itself, with safe options
          required: [server, export]
          properties:
            server: {type: string}
            export: {type: string}
            version: {type: string, enum: ['', '3', '4.0', '4.1', '4.2'], description: 'Default: 3 if the server has it, else the newest of version 4. It is stored once all hosts have taken the same'}
    Disk:
      type: object
      required: [id, datastore, volume, sizeBytes, readOnly, format]
      properties:
        id: {type: string}
        datastore: {$ref: '#/components/schemas/Reference'}
        volume: {type: string, description: LUN number for iSCSI; file name for a shared path}
        sizeBytes: {type: integer}
        readOnly: {type: boolean}
        encrypted: {type: boolean}
        borrowed: {type: boolean, description: It belongs to another VM. Absent otherwise}
        format: {type: string, enum: [raw, qcow2], description: Found out when the VM was created}
        sharing: {$ref: '#/components/schemas/Sharing'}
        sharedWith: {type: array, items: {$ref: '#/components/schemas/Reference'}, description: 'Of a shared disk: the other VMs that have it, as far as the caller sees them'}
        address: {type: string, description: 'Where the guest finds it; it stays. `pci-0000:04:00.0` on virtio-blk, else `scsi-0:0:0:UNIT`, `sata-CONTROLLER:PORT`, `ide-1:UNIT`, or such as `lsi-0:0:UNIT:0`'}
    Nic:
      type: object
      required: [network]
      properties:
        network: {type: string}
        mac: {type: string, description: Made up when left out}
        connected: {type: boolean, description: 'False: the guest sees no link. Default: true'}
        model: {$ref: '#/components/schemas/NicModel', description: 'Only if it has another one than `hardware.nicModel`. A new VM takes it'}
        address: {type: string, readOnly: true, description: 'Where the guest finds it, such as `pci-0000:01:00.0`; it stays'}
    Boot:
      type: object
      properties:
        kernel: {type: string, description: Empty boots from the first disk}
        initrd: {type: string}
        commandLine: {type: string}
    Vm:
      type: object
      required: [id, name, cluster, cpuCores, memoryBytes, disks, nics, desired, state, run]
      properties:
        id: {type: string}
        name: {type: string}
        displayName: {type: string, description: 'As people write it; without one, the name'}
        folder: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/FolderReference'}], description: 'Null: it lies in none'}
        cluster: {$ref: '#/components/schemas/Reference'}
        reserveWarning: {$ref: '#/components/schemas/Text', description: Only in the answer to a start or a growth that leaves the reserve unproven}
        warnings: {type: array, items: {$ref: '#/components/schemas/Text'}, description: 'Only in the answer that makes it: what a clone lacks of its original, and user data that cloud-init would ignore. Or in the answer that plugs a disk in beside a free place, or that moves it to a smaller MTU, or that takes it out of its last backup policy'}
        tuningWarning: {$ref: '#/components/schemas/Text', description: 'Only in the answer to a change: why the running guest does not have the new size or limits yet'}
        suspended: {type: boolean, description: 'Only while its memory is saved: its state is `stopped`, and a start resumes its guest'}
        withoutHugePages: {type: boolean, description: 'Only while it runs without the huge pages that it should have'}
        cpuCores: {type: integer}
        memoryBytes: {type: integer}
        disks: {type: array, items: {$ref: '#/components/schemas/Disk'}}
        lentDisks: {type: array, items: {$ref: '#/components/schemas/LentDisk'}, description: Absent unless other VMs have borrowed disks of it}
        copyRests: {type: boolean, description: 'Absent unless it is off, and a disk is still to be copied from a template or a backup'}
        vacatedDisks: {type: array, items: {type: string}, description: Ids of disks that were unplugged and whose places are still free}
        firmwareVolume:
          type: object
          description: Holds its UEFI variables and TPM state. Absent with a BIOS, and while those of a VM of an older version lie beside its first disk.
          required: [datastore, volume]
          properties: {datastore: {$ref: '#/components/schemas/Reference'}, volume: {type: string}}
        nics: {type: array, items: {$ref: '#/components/schemas/Nic'}}
        boot: {$ref: '#/components/schemas/Boot'}
        restart: {type: boolean, description: Whether HA is to bring it back after a failure}
        protection: {$ref: '#/components/schemas/Protection'}
        fence: {$ref: '#/components/schemas/FenceOrder', description: Only while a program's order about its guest stands}
        hardware: {$ref: '#/components/schemas/Hardware'}
        limits: {$ref: '#/components/schemas/IoLimits'}
        next:
          description: What it becomes at its next start, where that differs
          oneOf:
            - {type: 'null'}
            - {type: object, required: [cpuCores, memoryBytes, hardware], properties: {cpuCores: {type: integer}, memoryBytes: {type: integer}, hardware: {$ref: '#/components/schemas/Hardware'}}}
        tags: {type: array, items: {type: string}}
        notes: {type: string}
        contact: {type: string, description: Whom to ask about it}
        createdAt: {type: [string, 'null'], format: date-time, description: 'Not known of a VM that was made before release 0.5.0. A restore keeps it'}
        template: {$ref: '#/components/schemas/TemplateOrigin'}
        replica: {type: boolean, description: 'It stands for a VM of the peer site, and never starts by itself'}
        encryption: {type: string, enum: [none, partial, full], description: '`full`: every disk that it writes is encrypted, and so is its firmware volume'}
        devices: {type: array, items: {$ref: '#/components/schemas/VmDevice'}, description: 'One for each label of `hardware.passthrough`. Absent: none'}
        plainOriginals: {type: array, items: {type: string}, description: 'Names of the plain volumes that its encrypted disks have left behind. Absent: none'}
        recoveryPlan: {type: string, description: 'That replicates it. Empty: none does'}
        nestedVirtualization: {type: boolean, description: 'Its guest can be a hypervisor, from its next start on. Default: false'}
        biosUuid: {type: string, description: 'The SMBIOS UUID that it has kept at its import or restore. Absent: its guest sees its id'}
        cpuShares: {$ref: '#/components/schemas/CpuShares'}
        cpuReservationMillicores: {$ref: '#/components/schemas/CpuReservation'}
        schedule: {$ref: '#/components/schemas/PowerSchedule'}
        desired: {$ref: '#/components/schemas/RequestedState'}
        state:
          type: string
          description: '`down`: should run but does not (see recovery). `io-error`: its guest is paused because a disk answers with errors; it does not run. `parked`: frozen by its host, which lost storage and manager; it goes on when both are back. `unknown`: placed on a host that has not reported it since the manager started.'
          enum: [stopped, starting, running, paused, io-error, parked, stopping, down, unknown]
        since: {type: [string, 'null'], format: date-time}
        run: {type: integer, description: Number of the latest run; 0 never placed}
        host:
          description: Where it is placed
          oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Reference'}]
        recovery:
          oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Recovery'}]
        move:
          description: A live move that is wanted or under way; it runs meanwhile
          oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Move'}]
        liveMigration: {type: boolean}
        priority: {$ref: '#/components/schemas/RestartPriority'}
        nextWhen: {$ref: '#/components/schemas/NextWhen'}
        delayMillis: {type: integer, minimum: 0, maximum: 3600000, description: 'For nextWhen `delay`'}
        heartbeatWaitMillis: {type: integer, minimum: 0, maximum: 3600000, description: 'For nextWhen `guest-heartbeat` and `probe`: those after it wait for its guest at most this long'}
        maxRestarts: {type: integer, minimum: 0, maximum: 100, description: Start attempts again on the same host after a failed start}
        maxRelocations: {type: integer, minimum: 0, maximum: 1000, description: 'Other hosts tried after that, before it waits'}
        failback: {type: boolean, description: Goes back to a preferred host when that returns}
        hungAfterMillis: {type: integer, minimum: 10000, maximum: 3600000, description: 'A guest that has answered, and then leaves its channel unanswered for this long, counts as hung'}
        hungAction: {type: string, enum: [alarm, reset], description: '`reset`: it is stopped and started as a new run, at most three times an hour'}
        shutdownGraceMillis: {type: integer, minimum: 1000, maximum: 3600000, description: 'How long its guest may take to shut down (default 60000)'}
        mayPowerOff: {type: boolean, description: 'Its power may be cut after the grace of a shutdown, and work on its host may shut it down when live moves fail; else an alarm is raised (default false)'}
        patienceMillis: {type: integer, minimum: 0, maximum: 300000, description: '0 (default): the patience of its cluster. Else from 3000 up to that. If the cluster gets a shorter one later, that counts'}
        shutdown:
          type: object
          description: Present while its guest is asked to shut down
          required: [since, graceMillis, kill]
          properties:
            since: {type: string, format: date-time}
            graceMillis: {type: integer}
            kill: {type: boolean, description: Its power is cut after the grace}
            restart: {type: boolean, description: 'True: the VM starts again when its guest has ended'}
        heartbeat: {type: string, enum: [none, answers, silent, hung], description: '`none`: its guest has not answered since its start'}
        addresses: {type: array, items: {type: string}, description: 'By the word of its guest agent, some minutes old at most. Only of a VM that has run for a minute, like `system` and `use`.'}
        system: {type: string, description: 'The operating system, by the word of its guest agent; else empty'}
        use:
          type: object
          description: The average of the last minute
          required: [cpuCores, memoryBytes]
          properties:
            cpuCores: {type: number}
            memoryBytes: {type: integer, format: int64, description: 'What its QEMU holds on the host, with the caches of the guest'}
            guestMemoryUsedBytes: {type: integer, format: int64, description: 'By the last word of the guest, without its caches. Only with a balloon and its driver'}
            guestMemoryTotalBytes: {type: integer, format: int64, description: What the guest sees}
        weakProof: {type: boolean, description: On a host without watchdog whose lease counts all the same (acceptWithoutWatchdog)}
        unverified: {$ref: '#/components/schemas/Text', description: 'Only while its record, from a backup of the manager, is not known to fit the storage: what differs, and how to go on'}
        taskId: {type: string, description: Only in an answer that begins a task}
    Protection:
      type: object
      required: [holds, code, text]
      description: Whether HA would bring the virtual machine back if its host failed now, and why
      properties:
        holds: {type: boolean, description: 'True only where it was measured'}
        code: {type: string}
        arguments: {type: array, items: {type: string}}
        text: {$ref: '#/components/schemas/Translations'}
    ReadinessState: {type: string, enum: [ok, unknown, warning, problem], description: '`unknown`: nobody has measured it, or not lately. `warning`: VMs are protected, but less well than they could be. `problem`: some VM is not protected, or would not be after the next fault.'}
    TemplateOrigin:
      type: object
      description: The template from which a VM or its original was deployed, as it was then. It may be gone
      required: [id, name, version]
      properties:
        id: {type: string}
        name: {type: string}
        version: {type: string}
    Report:
      type: object
      description: '`holdfast help report` says what each figure means'
      required: [since, until, clusters, datastores, orphans, folders, vms]
      properties:
        since: {type: string, format: date-time}
        until: {type: string, format: date-time}
        clusters: {type: array, items: {$ref: '#/components/schemas/ReportCluster'}}
        datastores: {type: array, items: {$ref: '#/components/schemas/ReportDatastore'}}
        orphans: {type: array, items: {$ref: '#/components/schemas/ReportOrphan'}}
        folders: {type: array, items: {$ref: '#/components/schemas/ReportFolder'}}
        vms: {type: array, items: {$ref: '#/components/schemas/ReportVm'}}
    ReportCluster:
      type: object
      required: [cluster, hosts, vms, sums, averageCpuCores, averageMemoryBytes, moreVms, moreVmsWithoutReserve]
      properties:
        cluster: {$ref: '#/components/schemas/Reference'}
        hosts: {type: integer}
        vms: {type: integer}
        sums: {$ref: '#/components/schemas/HostSums'}
        averageCpuCores: {type: number}
        averageMemoryBytes: {type: integer, description: 'What the average running VM takes of a host'}
        moreVms: {type: integer, description: 'An estimate of how many more such VMs fit while the reserve holds'}
        moreVmsWithoutReserve: {type: integer}
    ReportDatastore:
      type: object
      required: [datastore, cluster, promisedBytes, days]
      properties:
        datastore: {$ref: '#/components/schemas/Reference'}
        cluster: {$ref: '#/components/schemas/Reference'}
        promisedBytes: {type: integer}
        days: {type: array, items: {$ref: '#/components/schemas/ReportFill'}, description: 'The last reading of each of the last 90 days'}
        capacityBytes: {type: integer}
        freeBytes: {type: integer}
        growthBytesPerDay: {type: integer, description: 'Of the last 30 days; absent before the fourth day'}
        fullAt: {type: string, format: date-time, description: 'Absent if it does not fill within five years'}
    ReportFill:
      type: object
      required: [at, usedBytes, capacityBytes]
      properties:
        at: {type: string, format: date-time}
        usedBytes: {type: integer}
        capacityBytes: {type: integer}
    ReportOrphan:
      type: object
      description: A disk that no VM, snapshot, template or copy needs
      required: [id, name, datastore, sizeBytes, replaced]
      properties:
        id: {type: string}
        name: {type: string}
        datastore: {$ref: '#/components/schemas/Reference'}
        sizeBytes: {type: integer}
        replaced: {type: boolean, description: 'A storage migration has left it'}
    ReportFolder:
      type: object
      description: What the running VMs that lay directly in it have held in the period
      required: [cluster, id, path, vmHours, vcpuHours, busyCoreHours, memoryGibHours, diskGibHours]
      properties:
        cluster: {$ref: '#/components/schemas/Reference'}
        id: {type: string, description: 'Empty for the VMs in no folder'}
        path: {type: string}
        vmHours: {type: number}
        vcpuHours: {type: number}
        busyCoreHours: {type: number}
        memoryGibHours: {type: number}
        diskGibHours: {type: number, description: 'Also of VMs that are off'}
    ReportVm:
      type: object
      required: [id, name, displayName, cluster, folder, host, state, system, contact, notes, tags, datastores, networks, macs, addresses, cpuCores, memoryBytes, diskBytes, snapshots, measuredHours, findings]
      properties:
        id: {type: string}
        name: {type: string}
        displayName: {type: string}
        cluster: {type: string}
        folder: {type: string}
        host: {type: string}
        state: {type: string}
        system: {type: string}
        contact: {type: string}
        notes: {type: string}
        tags: {type: array, items: {type: string}}
        datastores: {type: array, items: {type: string}}
        networks: {type: array, items: {type: string}}
        macs: {type: array, items: {type: string}}
        addresses: {type: array, items: {type: string}}
        cpuCores: {type: integer}
        memoryBytes: {type: integer}
        diskBytes: {type: integer}
        snapshots: {type: integer}
        measuredHours: {type: number}
        findings: {type: array, items: {type: string}, description: '`idle`, `oversized-cpu`, `oversized-memory`, `no-agent`; later releases may add more'}
        createdAt: {type: [string, 'null'], format: date-time}
        template: {$ref: '#/components/schemas/TemplateOrigin'}
        cpuAverageCores: {type: number}
        cpuPeakCores: {type: number, description: 'Of its busiest minute'}
        memoryAverageBytes: {type: integer, description: 'What its guest has used, without caches. Absent without a balloon driver'}
        memoryPeakBytes: {type: integer}
    StartStep:
      type: object
      required: [id, name, displayName, step]
      properties:
        id: {type: string}
        name: {type: string}
        displayName: {type: string}
        step: {type: integer, description: 'From 1. VMs with the same step do not wait for each other'}
    VmOperation:
      type: object
      required: [operation, title, verdict]
      properties:
        operation: {type: string, description: 'Such as `live-migration`; later releases may add more'}
        title: {$ref: '#/components/schemas/Translations'}
        verdict:
          type: string
          enum: [allowed, waits, depends, ends-work, refused]
          description: '`depends`: on the disk or snapshot that is named. `ends-work`: accepted, and the work that the condition names fails'
        condition: {$ref: '#/components/schemas/Text'}
        refusal: {$ref: '#/components/schemas/Text'}
    Retirement:
      type: object
      required: [items, blockers]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/RetirementItem'}}
        blockers: {type: array, items: {$ref: '#/components/schemas/Text'}, description: 'Empty: it can begin'}
        taskId: {type: string, description: Once it has begun}
    RetirementItem:
      type: object
      required: [kind, name, outcome]
      properties:
        kind: {type: string, enum: [image, vm, template, switch, datastore, host, cluster]}
        name: {type: string}
        outcome: {type: string, enum: [move, pause, restart, remove], description: '`pause`, `restart`: it moves, and its guest does that once. An image is removed if the target has it already'}
        whyRestart: {$ref: '#/components/schemas/Text', description: 'Absent: it does not restart, or that was asked for'}
    ClusterChangePreview:
      type: object
      required: [cluster, restarts, pauses, partners, blockers]
      properties:
        cluster: {$ref: '#/components/schemas/Reference'}
        datastore: {$ref: '#/components/schemas/Reference', description: 'Takes the disks. Absent: none can'}
        restarts: {type: boolean, description: 'The guest is shut down once, and started in the other cluster'}
        pauses: {type: boolean, description: 'The guest stands still while its memory is saved, copied and loaded, and does not reboot'}
        whyRestart: {$ref: '#/components/schemas/Text', description: 'Absent: it does not restart, or that was asked for'}
        partners: {type: array, items: {$ref: '#/components/schemas/Reference'}, description: 'The VMs that placement rules, services and recovery plans tie to it. They migrate only together'}
        blockers: {type: array, items: {$ref: '#/components/schemas/Text'}, description: 'Empty: the migration can begin'}
    MoveTargets:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/MoveTarget'}}
        total: {type: integer, description: The other hosts of its cluster that match the search}
    MoveTarget:
      type: object
      required: [host, fits, reason, freeMemoryBytes]
      properties:
        host: {$ref: '#/components/schemas/Reference'}
        fits: {type: boolean}
        reason: {oneOf: [{$ref: '#/components/schemas/Text'}, {type: 'null'}]}
        warning: {$ref: '#/components/schemas/Text', description: 'Only if it fits, and a network has a smaller MTU there'}
        freeMemoryBytes: {type: integer, format: int64}
    Performance:
      type: object
      description: '`holdfast help performance` says what each figure measures.'
      required: [from, stepMillis, cpuCores, memoryBytes, receivedBytesPerSecond, sentBytesPerSecond, readBytesPerSecond, writtenBytesPerSecond, iops, latencyMillis]
      properties:
        from: {type: string, format: date-time, description: When the first step begins}
        stepMillis: {type: integer, format: int64}
        cpuCores: {$ref: '#/components/schemas/Series'}
        memoryBytes: {$ref: '#/components/schemas/Series'}
        guestMemoryBytes: {$ref: '#/components/schemas/Series'}
        receivedBytesPerSecond: {$ref: '#/components/schemas/Series'}
        sentBytesPerSecond: {$ref: '#/components/schemas/Series'}
        readBytesPerSecond: {$ref: '#/components/schemas/Series'}
        writtenBytesPerSecond: {$ref: '#/components/schemas/Series'}
        iops: {$ref: '#/components/schemas/Series'}
        latencyMillis: {$ref: '#/components/schemas/Series'}
    Series:
      type: array
      description: The average of each step, oldest first. The last step is not over yet. Null means that nothing was measured.
      items: {type: [number, 'null']}
    ClusterShutdown:
      type: object
      required: [hostsAwaited, vmsRunning, vmsToStart]
      properties:
        hostsAwaited: {type: array, items: {type: string}, description: Names of the hosts that were told to go down and have not come back}
        vmsRunning: {type: array, items: {type: string}, description: Names of the VMs that still run on them}
        vmsToStart: {type: integer, description: How many VMs start again with their hosts}
        taskId: {type: string, description: Only in an answer that begins a task}
    Readiness:
      type: object
      required: [state, checks, vms]
      properties:
        state: {$ref: '#/components/schemas/ReadinessState'}
        checks: {type: array, items: {$ref: '#/components/schemas/ReadinessCheck'}, description: 'First those of the cluster, then host by host'}
        vms:
          type: object
          required: [total, protected]
          properties: {total: {type: integer}, protected: {type: integer, description: 'HA would bring them back if their host failed now'}}
    WhatIf:
      type: object
      properties:
        hosts: {type: array, items: {type: string}, description: 'They lose the plane. Without hosts, rack and site: none lose power, all lose any other plane'}
        rack: {type: string, description: Its hosts lose the plane}
        site: {type: string, description: 'Its hosts lose the plane. With power, networks or link, its management nodes and arbiter are lost too'}
        plane: {type: string, enum: [power, management, storage, business, networks, link], description: 'Power if left out. `link` cuts `site` off, and the storage goes on without it. `networks` is a physical switch that carries management, storage and business'}
        datastore: {type: string, description: 'With the plane storage: only this one'}
        network: {type: string, description: 'With the plane business: only this one'}
        switch: {type: string, description: 'With the plane business: the port groups of this distributed switch'}
        bmcSurvives: {type: boolean, description: A BMC still answers after its host has lost power or all networks}
        leader: {type: boolean, description: The management node that leads fails}
        standby: {type: boolean, description: The other management node of a pair fails}
        settings: {$ref: '#/components/schemas/ClusterChange'}
        policy: {$ref: '#/components/schemas/PolicyChange'}
        withoutRules: {type: array, items: {type: string}}
        rule: {$ref: '#/components/schemas/RuleChange'}
    BalancingMode:
      type: string
      description: Whether a person or the manager applies the recommendations of load balancing
      enum: [manual, automatic]
    LoadChange:
      type: object
      required: [host, before, after]
      properties:
        host: {$ref: '#/components/schemas/Reference'}
        before: {type: number}
        after: {type: number}
    ClusterCpu:
      type: object
      description: Models and features have libvirt's names. Hosts that emulate are left out.
      required: [baselines, hosts, untoldHosts, restarts, restartsForQemu10, vmsWithOwnModel]
      properties:
        architecture: {$ref: '#/components/schemas/Architecture'}
        baselines: {type: array, description: One for each vendor, items: {$ref: '#/components/schemas/CpuBaseline'}}
        hosts: {type: array, items: {$ref: '#/components/schemas/HostCpu'}}
        untoldHosts: {type: array, description: 'Hosts that have not told their CPU, or not its vendor', items: {$ref: '#/components/schemas/Reference'}}
        restarts: {type: array, description: 'Running guests that some host of their vendor, or every other host, cannot take live', items: {$ref: '#/components/schemas/CpuRestart'}}
        restartsForQemu10: {type: array, description: Running guests that a host with Debian 13 cannot take live, items: {$ref: '#/components/schemas/Reference'}}
        vmsWithOwnModel: {type: integer, description: So many VMs do not follow the baseline}
    CpuBaseline:
      type: object
      required: [vendor, pinned, model, features, gains]
      properties:
        vendor: {type: string}
        pinned: {type: boolean, description: '`false`: this is what the hosts share now. The first start of a VM with the CPU model `auto` pins it'}
        model: {type: string}
        features: {type: array, items: {type: string}}
        gains: {type: array, items: {type: string}, description: The features that raising it would add}
    HostCpu:
      type: object
      required: [host, vendor, qemuVersion, libvirtVersion, features, lacks]
      properties:
        host: {$ref: '#/components/schemas/Reference'}
        vendor: {type: string, description: 'Empty, as are the versions, with an older agent'}
        qemuVersion: {type: string}
        libvirtVersion: {type: string}
        features: {type: array, items: {type: string}}
        lacks: {type: array, items: {type: string}, description: Of the baseline}
    CpuRestart:
      type: object
      required: [vm, host, tied, reason]
      properties:
        vm: {$ref: '#/components/schemas/Reference'}
        host: {$ref: '#/components/schemas/Reference'}
        tied: {type: boolean, description: No other host can take it live}
        reason: {$ref: '#/components/schemas/Text'}
    Balance:
      type: object
      description: Loads are shares, and 1 is full
      required: [mode, hosts, moves]
      properties:
        mode: {$ref: '#/components/schemas/BalancingMode'}
        obstacle: {$ref: '#/components/schemas/Text', description: Why nothing is recommended although the load may be uneven}
        hosts:
          type: array
          description: The hosts that take virtual machines
          items:
            type: object
            required: [host, memory, cpu, busy, before, after]
            properties:
              host: {$ref: '#/components/schemas/Reference'}
              memory: {type: number, description: Configured memory}
              cpu: {type: number, description: Configured virtual cores}
              busy: {type: number, description: Physical cores that are busy}
              before: {type: number, description: The highest of the three}
              after: {type: number, description: The same after all moves}
        moves:
          type: array
          description: Each counts on those before it; 20 at most
          items:
            type: object
            required: [vm, from, to, gain, memoryBytes]
            properties:
              vm: {$ref: '#/components/schemas/Reference'}
              from: {$ref: '#/components/schemas/LoadChange'}
              to: {$ref: '#/components/schemas/LoadChange'}
              gain: {type: number, description: By how much the load of the fuller host falls. The first move of a swap may lose}
              swapWith: {$ref: '#/components/schemas/Reference', description: 'The move begins a swap, and pays only if this VM makes the next move'}
              memoryBytes: {type: integer, format: int64, description: What the move has to copy}
    Prediction:
      type: object
      required: [complete, vms, timeline]
      properties:
        complete: {type: boolean, description: 'False: the play reached its limit while things still happened'}
        vms:
          type: array
          description: Those that would be down or change their host. Each has either `staysDown`, or `to` and `downMillis`
          items:
            type: object
            required: [vm, from]
            properties:
              vm: {$ref: '#/components/schemas/Reference'}
              from: {$ref: '#/components/schemas/Reference'}
              to: {$ref: '#/components/schemas/Reference'}
              downMillis: {type: integer, description: Without the boot of the guest}
              staysDown: {$ref: '#/components/schemas/Text', description: Why it stays out of service}
              runsOn: {type: boolean, description: 'With `staysDown`: its guest runs on, but lacks a network'}
        timeline:
          type: array
          items:
            type: object
            required: [afterMillis, code, text]
            properties:
              afterMillis: {type: integer, description: Since the failure; negative for what the changes cause before it}
              code: {type: string}
              arguments: {type: array, items: {type: string}}
              text: {$ref: '#/components/schemas/Translations'}
        reserve: {$ref: '#/components/schemas/ReadinessCheck', description: After the changes and before the failure; only with changes}
        services: {type: array, items: {$ref: '#/components/schemas/ReadinessCheck'}, description: 'The recovery times after the changes; empty without changes, and in a large cluster'}
    HostWorkPreview:
      type: object
      required: [complete, vms]
      properties:
        complete: {type: boolean, description: 'False: the play reached its limit while things still happened'}
        vms:
          type: array
          items:
            type: object
            required: [vm, fate, mayPowerOff]
            properties:
              vm: {$ref: '#/components/schemas/Reference'}
              fate: {type: string, enum: [migrate, cold, freeze, blocks, down], description: '`cold`: it restarts elsewhere. `freeze`: it is off until its host is back. `blocks`: it stays on its host. `down`: it is off, and no host takes it'}
              why: {$ref: '#/components/schemas/Text', description: With `blocks` and `down`}
              mayPowerOff: {type: boolean}
    VmDeletion:
      type: object
      required: [disks, detached]
      properties:
        disks:
          type: array
          items:
            type: object
            required: [id]
            properties:
              id: {type: string}
              volume: {type: string, description: 'The name of the volume that would be deleted; absent: the disk stays'}
        detached: {type: array, items: {type: string}, description: 'Volumes that were its disks and belong to no VM now. They stay'}
    DowntimeCause:
      type: string
      description: Only `cold-move` and `drill` count as planned
      enum: [host-failed, storage-lost, network-lost, vm-crashed, disk-error, guest-hung, start-delayed, cold-move, drill]
    DowntimeSum:
      type: object
      required: [serviceMillis, unplannedMillis, plannedMillis]
      properties:
        serviceMillis: {type: integer, format: int64, description: The time in which the virtual machines should have run}
        unplannedMillis: {type: integer, format: int64}
        plannedMillis: {type: integer, format: int64}
        percent: {type: number, description: 'Service time without unplanned downtime, rounded down; missing without service time'}
    DrillKind: {type: string, enum: [vm, host, management]}
    DrillTarget:
      type: object
      required: [kind]
      properties:
        kind: {$ref: '#/components/schemas/DrillKind'}
        target: {type: string, description: Name or id of the VM or host; left out for management}
    NewDrillSchedule:
      type: object
      required: [kind, first]
      properties:
        kind: {$ref: '#/components/schemas/DrillKind'}
        target: {type: string, description: Name or id of the VM or host; left out for management}
        first: {type: string, format: date-time, description: Within the coming year}
        everyDays: {type: integer, minimum: 0, maximum: 366, description: 0 or left out for a single drill}
    DrillSchedule:
      type: object
      required: [id, kind, target, actor, next, everyDays]
      properties:
        id: {type: string}
        kind: {$ref: '#/components/schemas/DrillKind'}
        target: {type: string}
        actor: {type: string}
        next: {type: string, format: date-time}
        everyDays: {type: integer}
    Drills:
      type: object
      required: [drills, schedules]
      properties:
        drills: {type: array, items: {$ref: '#/components/schemas/Drill'}}
        schedules: {type: array, items: {$ref: '#/components/schemas/DrillSchedule'}}
    Drill:
      type: object
      required: [id, kind, target, actor, began, result, vms, differences]
      properties:
        id: {type: string}
        kind: {$ref: '#/components/schemas/DrillKind'}
        target: {type: string}
        actor: {type: string}
        began: {type: string, format: date-time}
        ended: {type: string, format: date-time}
        result: {type: string, enum: [preview, running, passed, failed, refused]}
        expectedMillis: {type: integer, description: 'The longest downtime, or the time of the switch-over'}
        actualMillis: {type: integer}
        differences: {type: array, items: {$ref: '#/components/schemas/Text'}}
        services: {type: array, items: {$ref: '#/components/schemas/ServiceOutage'}, description: 'Those of its VMs, measured from the act'}
        vms:
          type: array
          items:
            type: object
            required: [name, from, expectedHost, expectedMillis]
            properties:
              name: {type: string}
              from: {type: string}
              expectedHost: {type: string}
              expectedMillis: {type: integer}
              actualHost: {type: string}
              actualMillis: {type: integer}
              failover: {type: string}
        taskId: {type: string, description: Only in an answer that begins a task}
    Forecast:
      type: object
      description: Downtimes are those of the average virtual machine in one year
      required: [vms, played, possible, historyDays, causes, improvements]
      properties:
        vms: {type: integer, description: How many run and would be restarted by HA}
        played: {type: integer, description: Of the possible single failures; the others are estimated from these}
        possible: {type: integer}
        historyDays: {type: integer}
        year:
          type: object
          description: Missing without virtual machines
          required: [percent, downMillis, lowMillis, highMillis, badYearMillis, fourNines]
          properties:
            percent: {type: number}
            downMillis: {type: integer}
            lowMillis: {type: integer, description: Lower end of the 95 % interval of downMillis}
            highMillis: {type: integer}
            badYearMillis: {type: integer, description: One year in a hundred is worse}
            fourNines: {type: number, description: 'Share of years with at least 99.99 %, 0 to 1'}
        causes:
          type: array
          items:
            type: object
            required: [failure, source, defaultPerYear, seen, perYear, repairMillis, downMillis]
            properties:
              failure: {$ref: '#/components/schemas/Text'}
              source: {$ref: '#/components/schemas/Text'}
              defaultPerYear: {type: number}
              seen: {type: integer, description: Failures in the history of the cluster}
              perYear: {type: number, description: Failures of one part; the default mixed with the history}
              repairMillis: {type: integer}
              downMillis: {type: integer}
        improvements:
          type: array
          items:
            type: object
            required: [change, savedMillis]
            properties:
              change: {$ref: '#/components/schemas/Text'}
              savedMillis: {type: integer}
    Availability:
      type: object
      required: [cluster, month, zone, wholeMonth, sum, vms, causes, downtimes, omitted]
      properties:
        cluster: {$ref: '#/components/schemas/Reference'}
        month: {type: string}
        zone: {type: string}
        wholeMonth: {type: boolean, description: 'The month is over, and the records reach back to its beginning'}
        from: {type: string, format: date-time, description: Missing if the records cover nothing of the month}
        to: {type: string, format: date-time}
        sum: {$ref: '#/components/schemas/DowntimeSum'}
        vms:
          type: array
          items:
            type: object
            required: [vm, sum]
            properties:
              vm: {$ref: '#/components/schemas/Reference'}
              sum: {$ref: '#/components/schemas/DowntimeSum'}
        causes:
          type: array
          items:
            type: object
            required: [cause, downMillis]
            properties:
              cause: {$ref: '#/components/schemas/DowntimeCause'}
              downMillis: {type: integer, format: int64}
        services:
          type: array
          description: By their probes. Planned outages count too
          items:
            type: object
            required: [name, downMillis, outages, longestMillis, late]
            properties:
              name: {type: string}
              percent: {type: number, description: Of the time since it was defined}
              downMillis: {type: integer, format: int64}
              outages: {type: integer}
              longestMillis: {type: integer, format: int64}
              late: {type: integer, description: Outages that were longer than its present recovery time}
        omitted: {type: integer, description: So many shorter downtimes are counted but not listed}
        downtimes:
          type: array
          description: The 500 longest, oldest first
          items:
            type: object
            required: [vm, from, downMillis, cause, ending]
            properties:
              vm: {$ref: '#/components/schemas/Reference'}
              from: {type: string, format: date-time}
              downMillis: {type: integer, format: int64}
              cause: {$ref: '#/components/schemas/DowntimeCause'}
              ending: {type: string, enum: [running, left-off, still-down]}
              failover: {type: string}
    ReadinessCheck:
      type: object
      required: [topic, state, cluster, host, code, text]
      properties:
        topic: {type: string, enum: [ha, reserve, management, arbiter, stretch, backup, vm-backup, recovery-plan, replication, cpu, secure-boot, guest-boot, migration, encryption, passthrough, disk, certificate, agent, bmc, watchdog, lease, uplinks, room, clock, version, hardware, service, patience, ceph]}
        state: {$ref: '#/components/schemas/ReadinessState'}
        cluster: {$ref: '#/components/schemas/Reference'}
        host:
          description: Null where it is about the cluster or its managers
          oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Reference'}]
        details: {type: array, items: {$ref: '#/components/schemas/Text'}, description: 'Further sentences, such as the gaps of the reserve and their remedies'}
        code: {type: string}
        arguments: {type: array, items: {type: string}}
        text: {$ref: '#/components/schemas/Translations', description: 'What was found; unless it is ok, also what to do'}
    Move:
      type: object
      required: [reason, stage, failures]
      properties:
        vm: {$ref: '#/components/schemas/Reference'}
        reason: {type: string, enum: [operator, maintenance, shutdown, policy, rules, degraded, failback, return, balancing]}
        stage: {type: string, enum: [waiting, preparing, migrating, resuming, aborting]}
        since: {type: [string, 'null'], format: date-time}
        target:
          oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Reference'}]
        waiting:
          description: Why it has not begun
          oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Text'}]
        failures: {type: integer}
        memory:
          type: object
          description: Present while memory is copied. What the guest changes meanwhile is copied in a further pass.
          required: [totalBytes, remainingBytes]
          properties:
            totalBytes: {type: integer, format: int64}
            remainingBytes: {type: integer, format: int64, description: Left of the present pass}
    HostMemory:
      type: object
      description: The memory that guests cannot have. A host keeps at most half of its memory, and nothing of a declared one.
      properties:
        fixedBytes: {type: integer, minimum: 0, maximum: 1099511627776}
        sharePercent: {type: integer, minimum: 0, maximum: 50}
        perVmBytes: {type: integer, minimum: 0, maximum: 17179869184, description: 'Added to each VM, up to a quarter of its memory'}
        services: {type: boolean, description: Also keep memory for a manager and for Ceph where they are set up}
    HostWork:
      type: object
      required: [kind, policy, returning, vmsLeft, empty, vmsAway, vmsFrozen, moves]
      properties:
        kind: {type: string, enum: [maintenance, shutdown, reboot]}
        policy: {$ref: '#/components/schemas/ShutdownPolicy'}
        since: {type: [string, 'null'], format: date-time}
        returning: {type: boolean, description: 'The work is over, its VMs are coming back'}
        vmsLeft: {type: integer, description: VMs of which a process may be alive on it}
        empty: {type: boolean, description: It may be switched off}
        vmsAway: {type: integer, description: VMs that left it and come back}
        vmsFrozen: {type: integer, description: VMs that are stopped until it is back}
        moves: {type: array, items: {$ref: '#/components/schemas/Move'}}
    LentDisk:
      type: object
      required: [id, borrowerId, borrowedAs]
      properties:
        id: {type: string}
        borrowerId: {type: string}
        borrowedAs: {type: string, description: 'The id that it has there. Unplug that, and it comes back'}
    GuestProcess:
      type: object
      required: [id, exited]
      properties:
        id: {type: integer, format: int64}
        exited: {type: boolean}
        exitCode: {type: integer, format: int64, description: 'If a signal has ended it, 128 and the number of that signal'}
        output: {type: string, description: Read as UTF-8}
        errors: {type: string}
        truncated: {type: boolean, description: Output or errors had more than 512 KiB}
    NewDisk:
      type: object
      required: [datastore]
      properties:
        datastore: {type: string}
        volume: {type: string, description: 'LUN, file, or name of a volume; left out: a new volume is made'}
        image: {type: string, description: 'Only for a new VM. Name of an image: the new volume begins as a copy of it. The VM is there at once, and starts when the copy is whole.'}
        sizeBytes: {type: integer, description: 'Needed for a new volume. One that exists has its real size, also if this is smaller'}
        readOnly: {type: boolean, default: false, description: True needs a volume that exists}
        sharing: {$ref: '#/components/schemas/Sharing'}
        allowReplaced: {type: boolean, description: 'The volume may be the old copy that a move has left. Default: false'}
        replaces: {type: string, description: 'Only when it is plugged. One of `vacatedDisks`: the disk gets the id, the address and the boot position of that one.'}
    NewVm:
      type: object
      description: A name or a display name is needed. So are cores, memory and disks, but for a copy. A template brings cores, memory and hardware along.
      properties:
        name: {type: string}
        displayName: {$ref: '#/components/schemas/DisplayName'}
        folder: {type: [string, 'null'], description: 'Id or path; `/`: none. Default: that of its original; for a caller with a role on just one folder, that one'}
        cluster: {type: string, description: 'Name or id. Default: the one called `default`, or else the only one'}
        copyOf: {type: string, description: 'Name or id of another VM: all that is not said is as there. One that runs is copied from a snapshot, which is deleted afterwards. Its writable disks are copied, network cards get new addresses.'}
        slots:
          type: array
          description: 'Where devices sat in the VM that this one is imported from. Guests name their adapters and disks after that'
          items:
            type: object
            required: [device]
            properties:
              device: {type: string, description: '`nic0` and so on by their positions, the id of a disk, or a controller such as `scsi`'}
              pci: {type: integer, minimum: 0, maximum: 255, description: 'On q35 the number of its root port, on pc its slot'}
              bridged: {type: boolean, description: 'On q35 the adapter sits behind the bridge `dmi` or `bridge1`, and `pci` is its slot there'}
              unit: {type: integer, minimum: 0, maximum: 255, description: The number of a disk on its controller}
              scsi: {type: boolean, description: 'The disk is on virtio-scsi, although its bus is an emulated one'}
        biosUuid: {type: string, description: 'The SMBIOS UUID of the VM that this one is imported from. No other VM may have it. Default: its id'}
        snapshotPlan: {$ref: '#/components/schemas/SnapshotPlan'}
        policy: {type: object, additionalProperties: {type: string}, description: 'Its own rows of the policy table, as `actions` of its policy. Needs a role on the cluster'}
        diskIds: {type: array, items: {type: string}, description: 'For `disks`, in their order. Guests see them as serial numbers. Default: `disk0`, `disk1` and so on'}
        cloudInitMacs: {type: array, items: {type: string}, description: 'For an import whose guest cloud-init has set up: the MAC addresses that it had. It gets cloud-init data that set it up anew if its first adapter has none of them, and else leave it as it is'}
        disconnected: {type: boolean, description: 'All its network adapters are disconnected, also those of a clone'}
        template: {type: string, description: 'Name or id of a template to deploy: as `copyOf`, with copies of all its disks'}
        copyWhileRunning: {type: boolean, description: 'It can start at once, and its host copies the template or image while it runs. The copy rests while it is off. Until the copy is over, it can''t migrate live, take snapshots or be backed up'}
        encrypted: {type: boolean, description: 'Its new disks and its firmware volume get a key of their own. Default: as what it is made of'}
        tags: {type: array, items: {type: string}, description: Besides those of its template}
        notes: {type: string, maxLength: 4000}
        contact: {type: string, maxLength: 200}
        allowTakenAddress: {type: boolean, description: 'Else a static address is refused that a host or another VM of its network has'}
        firstDiskBytes: {type: integer, description: 'With `template`: a larger size for the first disk'}
        customization: {$ref: '#/components/schemas/Customization'}
        firmwareDatastore: {type: string, description: 'For the volume with the UEFI variables and the TPM state. Default: that of the first writable disk that is no single iSCSI LUN'}
        firmwareVolume: {type: string, description: 'Name or id of a volume that was kept with `keepFirmware`. The VM begins with a copy of its UEFI variables and its TPM.'}
        takeFirmwareVolume: {type: boolean, description: 'The VM gets `firmwareVolume` itself, and no copy: for the uploaded `firmware` of an OVA'}
        tpmState: {type: string, enum: [copy, new], description: 'Whether it gets the keys in the TPM of its original. Default: `copy` for a clone, `new` with a template'}
        datastore: {type: string, description: 'Of the copied disks; default: where those of the other VM are'}
        cpuCores: {type: integer, minimum: 1, description: At most 255}
        memoryBytes: {type: integer, minimum: 16777216}
        disks: {type: array, items: {$ref: '#/components/schemas/NewDisk'}}
        nics: {type: array, items: {$ref: '#/components/schemas/Nic'}}
        boot: {$ref: '#/components/schemas/Boot'}
        hardware: {$ref: '#/components/schemas/NewHardware'}
        nestedVirtualization: {type: boolean, description: 'Its guest can be a hypervisor, from its next start on. Default: false'}
        cpuShares: {$ref: '#/components/schemas/CpuShares'}
        cpuReservationMillicores: {$ref: '#/components/schemas/CpuReservation'}
        limits: {$ref: '#/components/schemas/IoLimits'}
        cloudInit:
          type: object
          description: 'For images with cloud-init: it is told this by a small disk of its own (data source NoCloud)'
          properties:
            hostName: {type: string, description: 'Default: the VM''s name'}
            user: {type: string, description: 'May do everything with sudo, and signs in by key'}
            sshKeys: {type: array, items: {type: string}, description: Public keys}
            userData: {type: string, description: 'Instead of user and keys: a whole `#cloud-config`'}
            network:
              type: object
              description: 'Of the first network card; default: DHCP'
              required: [address]
              properties:
                address: {type: string, examples: [192.0.2.10/24]}
                gateway: {type: string}
                nameServers: {type: array, items: {type: string}}
        restart: {type: boolean, default: true}
        liveMigration: {type: boolean, default: true, description: 'It can be moved while it runs; false: it is stopped and started to be moved'}
        priority: {$ref: '#/components/schemas/RestartPriority'}
        nextWhen: {$ref: '#/components/schemas/NextWhen'}
        delayMillis: {type: integer, minimum: 0, maximum: 3600000, description: 'For nextWhen `delay`'}
        heartbeatWaitMillis: {type: integer, minimum: 0, maximum: 3600000, description: 'For nextWhen `guest-heartbeat` and `probe`: those after it wait for its guest at most this long'}
        maxRestarts: {type: integer, minimum: 0, maximum: 100, description: Start attempts again on the same host after a failed start}
        maxRelocations: {type: integer, minimum: 0, maximum: 1000, description: 'Other hosts tried after that, before it waits'}
        failback: {type: boolean, description: Goes back to a preferred host when that returns}
        hungAfterMillis: {type: integer, minimum: 10000, maximum: 3600000, description: 'A guest that has answered, and then leaves its channel unanswered for this long, counts as hung'}
        hungAction: {type: string, enum: [alarm, reset], description: '`reset`: it is stopped and started as a new run, at most three times an hour'}
        shutdownGraceMillis: {type: integer, minimum: 1000, maximum: 3600000, description: 'How long its guest may take to shut down (default 60000)'}
        mayPowerOff: {type: boolean, description: 'Its power may be cut after the grace of a shutdown, and work on its host may shut it down when live moves fail; else an alarm is raised (default false)'}
        patienceMillis: {type: integer, minimum: 0, maximum: 300000, description: '0 (default): the patience of its cluster. Else from 3000 up to that. If the cluster gets a shorter one later, that counts'}
    VmChange:
      type: object
      description: What is left out stays. A running VM grows at once within the maxima of its tuning. Any other size is kept for its next start.
      properties:
        name: {type: string}
        displayName: {$ref: '#/components/schemas/DisplayName'}
        folder: {type: [string, 'null'], description: 'Id or path; `/` or null: none. The role must hold there, too.'}
        tags: {type: array, items: {type: string}, description: Words by which you group virtual machines. They replace all that it has}
        addTags: {type: array, items: {type: string}, description: Added to its tags}
        removeTags: {type: array, items: {type: string}, description: Taken from its tags. One that it lacks is passed over}
        notes: {type: string, maxLength: 4000}
        contact: {type: string, maxLength: 200, description: Whom to ask about it}
        nestedVirtualization: {type: boolean, description: 'Its guest can be a hypervisor, from its next start on. Default: false', x-option: true, x-label: {en: nested virtualization, zh: 嵌套虚拟化}}
        cpuShares: {$ref: '#/components/schemas/CpuShares', x-option: true}
        cpuReservationMillicores: {$ref: '#/components/schemas/CpuReservation', x-option: true}
        schedule: {$ref: '#/components/schemas/PowerSchedule'}
        hardware: {$ref: '#/components/schemas/HardwareChange'}
        limits: {$ref: '#/components/schemas/IoLimits'}
        cpuCores: {type: integer, minimum: 1, description: At most 255}
        memoryBytes: {type: integer, minimum: 16777216}
        desired: {$ref: '#/components/schemas/RequestedState'}
        restart: {type: boolean, description: 'Short for priority: `false` is `never`'}
        liveMigration: {type: boolean, description: It can be moved while it runs, x-option: true}
        priority: {$ref: '#/components/schemas/RestartPriority', x-option: true}
        nextWhen: {$ref: '#/components/schemas/NextWhen', x-option: true}
        delayMillis: {type: integer, minimum: 0, maximum: 3600000, description: 'For nextWhen `delay`', x-option: true}
        heartbeatWaitMillis: {type: integer, minimum: 0, maximum: 3600000, description: 'For nextWhen `guest-heartbeat` and `probe`: those after it wait for its guest at most this long'}
        maxRestarts: {type: integer, minimum: 0, maximum: 100, description: Start attempts again on the same host after a failed start}
        maxRelocations: {type: integer, minimum: 0, maximum: 1000, description: 'Other hosts tried after that, before it waits'}
        failback: {type: boolean, description: Goes back to a preferred host when that returns, x-option: true}
        hungAfterMillis: {type: integer, minimum: 10000, maximum: 3600000, description: 'A guest that has answered, and then leaves its channel unanswered for this long, counts as hung'}
        hungAction: {type: string, enum: [alarm, reset], description: 'When its guest hangs. `reset`: it is stopped and started as a new run, at most three times an hour', x-option: true}
        shutdownGraceMillis: {type: integer, minimum: 1000, maximum: 3600000, description: 'How long its guest may take to shut down (default 60000)', x-option: true}
        mayPowerOff: {type: boolean, description: 'Its power may be cut after the grace of a shutdown, and work on its host may shut it down when live moves fail; else an alarm is raised (default false)'}
        patienceMillis: {type: integer, minimum: 0, maximum: 300000, description: 'A shorter patience than that of its cluster, from 3000. 0 (default): that of its cluster. If the cluster gets a shorter one later, that counts', x-option: true}
    RequestedState:
      type: string
      description: '`disabled`: does not run and is not touched. `ignored`: neither started nor stopped nor restarted; its placement is still the authority over its disks'
      enum: [started, stopped, disabled, ignored]
    RestartPriority:
      type: string
      description: Order of restart after a failure; `never` is not restarted
      enum: [highest, high, medium, low, lowest, never]
    NextWhen:
      type: string
      description: When lower priorities, and those that depend on it, may start
      enum: [started, guest-heartbeat, delay, probe]
    Recovery:
      type: object
      required: [stage]
      description: The running or last recovery of the VM
      properties:
        failover: {type: [string, 'null']}
        stage: {type: string, enum: [affected, isolating, isolated, placed, starting, running, waiting]}
        since: {type: [string, 'null'], format: date-time}
        waiting:
          description: Why it is not running yet
          oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Text'}]
    Evidence:
      type: object
      required: [at, afterMillis, plane, source, text]
      properties:
        at: {type: string, format: date-time}
        afterMillis: {type: integer, description: Since the start of the failover's story}
        plane: {type: string, enum: [management, storage, business, power]}
        source: {type: string, description: 'Who said it: manager, agent, a peer''s name, bmc, operator'}
        host: {$ref: '#/components/schemas/Reference'}
        text: {$ref: '#/components/schemas/Text'}
    Proof:
      type: object
      required: [kind, state, at, afterMillis]
      properties:
        kind: {type: string, enum: [powered-off, process-ended, locked-out, lease-expired, operator-confirmed]}
        rung: {type: string, enum: [power-seen-off, power-off-command, process-ended, locked-out, lease-expired, operator], description: The way to the proof that was tried}
        state: {type: string, enum: [sought, obtained, failed, not-applicable]}
        at: {type: string, format: date-time}
        afterMillis: {type: integer}
        host: {$ref: '#/components/schemas/Reference'}
        text: {$ref: '#/components/schemas/Text'}
    FailoverVm:
      type: object
      required: [vm, from, stage, steps]
      properties:
        vm: {$ref: '#/components/schemas/Reference'}
        from: {$ref: '#/components/schemas/Reference'}
        to: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Reference'}]}
        run: {type: integer}
        stage: {type: string, enum: [affected, isolating, isolated, placed, starting, running, waiting]}
        result: {type: string, enum: [pending, running, waiting, kept, not-restarted, superseded]}
        proofs: {type: array, items: {type: string}, description: Kinds of the proofs that made it safe}
        answeredAfterMillis: {type: integer, format: int64, description: 'From the detection until its guest agent answered. Absent: it has not, or the leader changed meanwhile'}
        waiting: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Text'}]}
        steps:
          type: array
          items:
            type: object
            required: [stage, at, afterMillis]
            properties: {stage: {type: string}, at: {type: string, format: date-time}, afterMillis: {type: integer}, stepMillis: {type: integer, description: Since the step before}}
    Failover:
      type: object
      required: [id, cluster, host, state, startedAt, vms, evidence, proofs, timeline]
      properties:
        id: {type: string}
        cluster: {$ref: '#/components/schemas/Reference'}
        host: {$ref: '#/components/schemas/Reference', description: The first host of the story}
        hosts: {type: array, items: {$ref: '#/components/schemas/Reference'}}
        drill: {type: boolean, description: Only if a drill has caused it}
        verdict: {type: [string, 'null'], enum: [dead, partitioned, storage-lost, uplink-lost, agent-down, manager-side, rebooted, vm-ended, operator, null]}
        state: {type: string, enum: [running, waiting, done]}
        startedAt: {type: string, format: date-time, description: The first sign}
        endedAt: {type: [string, 'null'], format: date-time}
        durationMillis: {type: [integer, 'null']}
        text: {$ref: '#/components/schemas/Text'}
        evidence: {type: array, items: {$ref: '#/components/schemas/Evidence'}}
        proofs: {type: array, items: {$ref: '#/components/schemas/Proof'}}
        plan:
          type: array
          items:
            type: object
            required: [vm, host]
            properties: {vm: {$ref: '#/components/schemas/Reference'}, host: {$ref: '#/components/schemas/Reference'}}
        vms: {type: array, items: {$ref: '#/components/schemas/FailoverVm'}}
        services: {type: array, items: {$ref: '#/components/schemas/ServiceOutage'}, description: 'Those that it took down. They may answer again only after `endedAt`'}
        timeline: {type: array, items: {$ref: '#/components/schemas/Event'}}
    Event:
      type: object
      required: [id, at, severity, code, text]
      properties:
        id: {type: integer, description: Grows; never used twice}
        at: {type: string, format: date-time}
        severity: {type: string, enum: [info, warning, error]}
        kind: {type: string}
        code: {type: string}
        arguments: {type: array, items: {type: string}, description: 'Names and numbers in the text; of a text within the text, its code'}
        text: {$ref: '#/components/schemas/Translations'}
        cluster: {type: [string, 'null'], description: Id}
        host: {type: [string, 'null'], description: Id}
        vm: {type: [string, 'null'], description: Id}
        failover: {type: [string, 'null'], description: Id}
        removed: {type: string, description: 'Only for a removal: the id of the VM, host, datastore, volume or snapshot'}
    Alarm:
      type: object
      required: [id, code, severity, since, active, text]
      properties:
        id: {type: string}
        code: {type: string}
        severity: {type: string, enum: [warning, error]}
        since: {type: string, format: date-time}
        active: {type: boolean}
        arguments: {type: array, items: {type: string}, description: 'Names and numbers in the text; of a text within the text, its code'}
        text: {$ref: '#/components/schemas/Translations'}
        cluster: {type: [string, 'null']}
        host: {type: [string, 'null']}
        vm: {type: [string, 'null']}
        object: {$ref: '#/components/schemas/AlarmObject'}
        key: {type: string, description: 'Short, for paths and commands. This field and the following are not in the event stream.'}
        acknowledgement: {type: object, required: [by, at, comment], properties: {by: {type: string}, at: {type: string, format: date-time}, comment: {type: string}}}
        silencedUntil: {type: string, format: date-time}
        remedy: {$ref: '#/components/schemas/Translations'}
        mayChange: {type: boolean, description: 'The caller may acknowledge and silence it. Like `remedy`, which is its entry of the manual, it is not in `GET /alarms`.'}
    AlarmObject:
      type: object
      required: [kind, id, name]
      properties:
        kind: {type: string, enum: [cluster, host, vm, datastore, node]}
        id: {type: string}
        name: {type: string}
        displayName: {type: string}
    AlarmOverview:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Alarm'}, description: 'Those without an acknowledgement first, then errors, then the newest'}
        total: {type: integer, description: Also those beyond the limit}
    NewAcknowledgement:
      type: object
      properties:
        comment: {type: string}
    NewSilence:
      type: object
      required: [minutes]
      description: Has exactly one of `alarm`, `vm`, `host`, `datastore` and `cluster`.
      properties:
        alarm: {type: string, description: 'Key or code of an alarm that stands; also when it ends and comes again'}
        vm: {type: string}
        host: {type: string, description: Not the alarms of its VMs}
        datastore: {type: string}
        cluster: {type: string, description: With all that is in it}
        minutes: {type: integer, minimum: 1, maximum: 43200, x-check-range: true}
        comment: {type: string}
    Silence:
      type: object
      required: [id, code, by, from, until, comment, mayChange]
      properties:
        id: {type: string}
        code: {type: string, description: 'Of the alarm; empty: all alarms of the object'}
        object: {$ref: '#/components/schemas/AlarmObject'}
        by: {type: string}
        from: {type: string, format: date-time}
        until: {type: string, format: date-time}
        comment: {type: string}
        mayChange: {type: boolean}
    ThresholdName: {type: string, enum: [host-cpu, host-memory, vm-cpu, vm-memory, vm-file-system, datastore-space, snapshot-age]}
    Threshold:
      type: object
      required: [name, objectKind, enabled, limit, unit, lastingMinutes, custom, mayChange]
      description: Without `object`, it holds for all objects that have none of their own. Its alarm's code is `alarm-` and its name.
      properties:
        name: {$ref: '#/components/schemas/ThresholdName'}
        objectKind: {type: string, enum: [host, vm, datastore]}
        object: {$ref: '#/components/schemas/AlarmObject'}
        enabled: {type: boolean}
        limit: {type: integer}
        unit: {type: string, enum: [percent, days]}
        lastingMinutes: {type: integer}
        custom: {type: boolean, description: Somebody has set it}
        mayChange: {type: boolean}
    ThresholdChange:
      type: object
      description: What is left out stays as it holds now.
      properties:
        object: {type: string, description: 'Name or id of the host, VM or datastore; left out: for all'}
        enabled: {type: boolean}
        limit: {type: integer, minimum: 1, maximum: 3650, description: 'Percent in use, at most 100; days for `snapshot-age`'}
        lastingMinutes: {type: integer, minimum: 0, maximum: 1440, x-check-range: true, description: So long the figure must stay at the limit or above}
    Receiver:
      type: object
      required: [name, severity, language, delivery]
      description: Has `mail`, `webhook` or `snmp`. Password and token are never shown, and the path of a webhook only to administrators.
      properties:
        name: {type: string}
        severity: {type: string, enum: [warning, error], description: Only alarms of at least this severity}
        language: {type: string, enum: [en, zh]}
        mail: {$ref: '#/components/schemas/MailReceiver'}
        webhook: {type: object, required: [url], properties: {url: {type: string}, proxy: {type: string}}}
        snmp: {type: object, required: [server, username, acknowledged], properties: {server: {type: string}, username: {type: string}, acknowledged: {type: boolean}}}
        delivery:
          type: object
          required: [state, lastDelivered, waiting, failures, problem, problemSince, nextAttempt]
          properties:
            lastDelivered: {type: [string, 'null'], format: date-time}
            state: {type: string, enum: [untried, ok, waiting, failed], description: '`untried`: nothing has been sent yet; `waiting`: an attempt failed and is repeated; `failed`: people must know, there is an alarm'}
            waiting: {type: integer, description: News that it has yet to be told}
            failures: {type: integer, description: Attempts in a row that failed}
            problem: {type: string}
            problemSince: {type: [string, 'null'], format: date-time}
            nextAttempt: {type: [string, 'null'], format: date-time}
    MailReceiver:
      type: object
      required: [server, security, username, from, to]
      properties:
        server: {type: string, description: 'host:port'}
        security: {type: string, enum: [starttls, tls, none]}
        username: {type: string, description: 'Empty: without a sign-in'}
        from: {type: string}
        to: {type: array, items: {type: string}}
    ReceiverChange:
      type: object
      description: Needs one of `mail`, `webhook` and `snmp`
      properties:
        severity: {type: string, enum: [warning, error], default: warning}
        language: {type: string, enum: [en, zh], default: en}
        mail:
          type: object
          required: [server, from, to]
          properties:
            server: {type: string, description: 'host or host:port; without a port 587 for starttls, 465 for tls, 25 for none'}
            security: {type: string, enum: [starttls, tls, none], default: starttls}
            username: {type: string, default: ''}
            password: {type: string}
            from: {type: string}
            to: {type: array, items: {type: string}, minItems: 1}
        webhook:
          type: object
          required: [url]
          properties:
            url: {type: string, description: Gets a POST with JSON}
            token: {type: string, description: 'Sent as `Authorization: Bearer …`. For DingTalk and Feishu: the secret with which messages are signed'}
            proxy: {type: string, description: 'An HTTP proxy, as `http://HOST:PORT`. Empty: none. Left out: as before'}
        snmp:
          type: object
          required: [server]
          properties:
            server: {type: string, description: 'host or host:port; without a port 162'}
            username: {type: string, default: '', description: 'Empty: version 2c; else version 3 with SHA-256 and AES-128'}
            password: {type: string, description: 'The community, or the pass phrase of the user. Left out: as before'}
            acknowledged: {type: boolean, default: true, description: 'Informs. False: traps, whose loss nobody notices; only with version 2c'}
    Removed:
      type: object
      required: [kind, id]
      properties:
        kind: {type: string, description: 'Of the event that told of it: `cluster`, `host`, `vm` or `datastore`'}
        id: {type: string}
    Snapshot:
      type: object
      required: [status, clusters, hosts, datastores, vms, failovers, alarms, events]
      properties:
        status: {$ref: '#/components/schemas/Status'}
        clusters: {type: array, items: {$ref: '#/components/schemas/Cluster'}}
        hosts: {type: array, items: {$ref: '#/components/schemas/Host'}}
        datastores: {type: array, items: {$ref: '#/components/schemas/Datastore'}}
        vms: {type: array, items: {$ref: '#/components/schemas/Vm'}}
        vmsLeftOut: {type: boolean, description: There are more than `mostVms`; ask `/vms` for them}
        hostsLeftOut: {type: boolean, description: There are more than `mostHosts`; ask `/hosts` and `/datastores`}
        vmTags: {type: object, additionalProperties: {type: array, items: {type: string}}, description: The tags of the VMs that are left out by the id of their cluster; only for global roles}
        failovers: {type: array, items: {$ref: '#/components/schemas/Failover'}, description: The last 20}
        alarms: {type: array, items: {$ref: '#/components/schemas/Alarm'}}
        events: {type: array, items: {$ref: '#/components/schemas/Event'}, description: The last 200}
        tasks: {type: array, items: {$ref: '#/components/schemas/Task'}, description: The first 100 of `/tasks`}
