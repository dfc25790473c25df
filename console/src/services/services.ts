import { client, type Schemas, unwrap } from "../api/client";

/** Its id is its name, which is empty while it is new. */
export type Service = Schemas["Service"] & { id: string };

export async function loadServices(cluster: string): Promise<Service[]> {
  const params = { path: { cluster } };
  const { items } = unwrap("services", await client.GET("/clusters/{cluster}/services", { params }));
  return items.map((service) => ({ ...service, id: service.name }));
}
