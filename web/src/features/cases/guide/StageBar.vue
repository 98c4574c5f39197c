<script setup lang="ts">
/** The stages of a case side by side, each with its status. */
defineProps<{ stages: readonly { word: string, said: string, look: 'passes' | 'stops' | 'stopsToo' | 'stopsLarge' | 'ready' | 'waits' }[] }>()
</script>

<template>
  <ol class="stages">
    <li v-for="stage in stages" :key="stage.word" :class="stage.look">
      <b>{{ stage.word }}</b><span class="small-text">{{ stage.look === 'passes' ? '✓ ' : '' }}{{ stage.said }}</span>
    </li>
  </ol>
</template>

<style scoped>
.stages { display: grid; grid-template-columns: repeat(auto-fit, minmax(84px, 1fr)); gap: var(--gap-1); margin: 0; padding: 0; list-style: none; }
li { padding: 3px 0; border: 1px solid transparent; border-radius: var(--radius); text-align: center; line-height: 1.35; }
b, span { display: block; }
.passes { background: #d2e2de; color: #19594a; }
.stops { background: var(--overdue); color: #fff; }
.stopsToo { border-color: var(--overdue); background: #fbeeec; color: var(--overdue-text); }
.waits, .stopsLarge { border-color: var(--near); background: #fdf6e3; color: var(--near-text); }
.ready { border: 1px dashed var(--paused); color: var(--ink-2); }
</style>
