<script setup lang="ts">
import { computed, inject, ref, watch } from 'vue'
import type { PageAction } from './nextActions'
import { confirmAction } from './feedback'
import { renewing } from './useLoad'

/** The next lawful actions as buttons. A refused action stays visible, and says why when pointed at; where none can be taken, the reason is shown below. */
const props = defineProps<{ acts: readonly PageAction[], size?: 'small' }>()
const emit = defineEmits<{ act: [key: string] }>()
const mendable = computed(() => props.acts.find(act => act.refused && act.mendPath))

// After an action the page still shows the old version for a moment. A press waits for the new version, and takes effect if that offers the action too.
const stale = inject(renewing, () => false)
const waiting = ref<string>()
watch(stale, () => {
  const act = props.acts.find(one => one.key === waiting.value && !one.refused)
  waiting.value = undefined
  if (act) void press(act)
}, { flush: 'post' })

async function press(act: PageAction) {
  if (stale()) waiting.value = act.key
  else if (!act.confirm || await confirmAction(act.confirm, act.word)) emit('act', act.key)
}
</script>

<template>
  <div class="acts no-print">
    <el-tooltip v-for="act in acts" :key="act.key" :content="act.refused" :disabled="!act.refused">
      <span>
        <el-button :type="act.danger ? 'danger' : act.primary ? 'primary' : 'default'" :plain="act.danger" :size="size" :disabled="Boolean(act.refused)"
          :loading="waiting === act.key" @click="press(act)">
          {{ act.word }}
        </el-button>
      </span>
    </el-tooltip>
    <slot />
    <p v-if="mendable" class="hint why">{{ mendable.refused }} <RouterLink :to="mendable.mendPath!">去补全 ›</RouterLink></p>
    <p v-else-if="acts.length && acts.every(act => act.refused)" class="hint why">{{ acts[0]!.refused }}</p>
  </div>
</template>

<style scoped>
.acts { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); }
.why { margin: 0; max-width: 40em; }
</style>
