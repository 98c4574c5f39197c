<script setup lang="ts">
/** One step of a complaint. The step that is due is framed; its buttons stay visible while its body scrolls. */
defineProps<{ number: number, title: string, note?: string, stands: 'done' | 'due' | 'ahead' }>()
</script>

<template>
  <section class="step" :class="stands" :aria-label="title" :aria-current="stands === 'due' ? 'step' : undefined">
    <header>
      <i aria-hidden="true">{{ number }}</i><h2>{{ title }}</h2><span class="hint">{{ note }}</span>
      <span class="aside"><slot name="aside" /></span>
    </header>
    <div class="body"><slot /></div>
    <footer v-if="$slots.foot"><slot name="foot" /></footer>
  </section>
</template>

<style scoped>
.step { display: flex; flex-direction: column; min-height: 0; background: var(--surface); border: 1px solid var(--line); border-radius: var(--radius); }
.due { border-color: var(--accent); box-shadow: 0 0 0 1px var(--accent); }
header { display: flex; align-items: center; gap: var(--gap-2); padding: 10px 14px var(--gap-2); }
h2 { flex: none; }
header .hint { min-width: 0; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; font-size: 12px; }
.aside { flex: none; margin-left: auto; font-size: 13px; }
i {
  flex: none; width: 22px; height: 22px; border: 1px dashed var(--ink-3); border-radius: 50%;
  color: var(--ink-2); font-size: 12px; font-style: normal; font-weight: 600; line-height: 20px; text-align: center;
}
.done i { border: 1px solid transparent; background: var(--accent-soft); color: var(--accent); }
.due i { border: 1px solid var(--accent); background: var(--accent); color: var(--surface); }
.body { display: flex; flex: 1 1 auto; flex-direction: column; gap: 10px; min-height: 0; padding: 2px 14px 12px; overflow: auto; overflow-wrap: anywhere; }
.body > :deep(*) { flex-shrink: 0; }
footer { display: flex; flex-direction: column; gap: 6px; padding: 10px 14px; border-top: 1px solid var(--line); background: var(--page); }
footer :deep(.acts) { justify-content: flex-start; }
.step :deep(.facts) { display: grid; grid-template-columns: auto minmax(0, 1fr); gap: 6px var(--gap-4); margin: 0; }
.step :deep(.facts dt) { color: var(--ink-3); } .step :deep(.facts dd) { margin: 0; }
.step :deep(.rows) { margin: 0; padding: 0; list-style: none; }
.step :deep(.rows li) { display: flex; align-items: baseline; gap: var(--gap-3); padding: 7px 0; border-top: 1px solid var(--line); }
.step :deep(.rows li > :first-child) { flex: none; min-width: 4.2em; } .step :deep(.rows .wide) { flex: 1; min-width: 0; }
.step :deep(.rows .end) { flex: none; font-size: 13px; }
.step :deep(.said) { white-space: pre-wrap; line-height: 1.7; }
.step :deep(.fault) { color: var(--overdue-text); font-size: 13px; }
</style>
