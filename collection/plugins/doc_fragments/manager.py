"""The options by which every plug-in reaches the manager."""


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  server:
    description:
      - The manager, such as C(https://10.0.0.10:7480). Of a pair, its virtual address.
      - Default is the variable C(HOLDFAST_SERVER).
    type: str
  token:
    description: Of C(holdfast token add). Default is the variable C(HOLDFAST_TOKEN).
    type: str
  ca_file:
    description:
      - The authority of the manager's certificate.
      - Default is the variable C(HOLDFAST_CA_FILE), or else the authorities of this machine.
    type: path
  cluster:
    description: Needed where a name exists in several clusters, or to make something outside the default cluster.
    type: str
  timeout_seconds:
    description: How long to wait for a start, a shutdown, a copy or the moves of a maintenance.
    type: int
    default: 1800
  retry_seconds:
    description: How long to repeat a request while no manager leads.
    type: int
    default: 60
"""
