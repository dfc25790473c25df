export const priorities = ["highest", "high", "medium", "low", "lowest", "never"] as const;
