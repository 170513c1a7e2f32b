"""List labelled projects and guide each through its workflow."""
