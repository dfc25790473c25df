import type { Client, FetchResponse, MaybeOptionalInit } from "openapi-fetch";
import type { paths } from "./schema";

// The manager refuses a field that it does not know. openapi-fetch infers the type of a request, and so lets any
// further field pass. These types refuse it at every depth, also where it comes from a variable or a spread.

type Keys<T> = T extends unknown ? keyof T : never;
type Field<T, Key> = T extends unknown ? (Key extends keyof T ? T[Key] : never) : never;

type Exact<Given, Known> = Given extends readonly (infer Item)[]
  ? readonly Exact<Item, Field<Known, number>>[]
  : Given extends object
    ? { [Key in keyof Given]: Key extends Keys<Known> ? Exact<Given[Key], Field<Known, Key>> : never }
    : Given;

type Method = "post" | "put" | "patch" | "delete";
type PathOf<M extends Method> = { [P in keyof paths]: paths[P] extends Record<M, object> ? P : never }[keyof paths];
type Options<P extends keyof paths, M extends Method> = MaybeOptionalInit<paths[P], M>;
type Checked<Init, Known> = Init & { body?: NoInfer<Exact<Field<Init, "body">, Field<Known, "body">>> };

type Write<M extends Method> = <P extends PathOf<M>, Init extends Options<P, M>>(
  path: P,
  ...init: undefined extends Options<P, M> ? [Checked<Init, Options<P, M>>?] : [Checked<Init, Options<P, M>>]
) => Promise<FetchResponse<NonNullable<paths[P][M]>, Init, `${string}/${string}`>>;

export type ExactClient = Pick<Client<paths>, "GET"> & { [M in Method as Uppercase<M>]: Write<M> };
