<script setup lang="ts">
import { computed, inject, ref, watch } from 'vue'
import type { PageAction } from './nextActions'
import { confirmAction } from './feedback'
import { renewing } from './useLoad'

/** The next lawful actions as buttons. A refused action stays visible and shows the reason on hover; if all are refused, the reason is shown below. */
const props = defineProps<{ acts: readonly PageAction[], size?: 'small' }>()
const emit = defineEmits<{ act: [key: string] }>()
const fixableAct = computed(() => props.acts.find(act => act.refused && act.mendPath))

// After an action the page still shows the old version for a moment. A press waits for the new version, and takes effect if that offers the action too.
const isStale = inject(renewing, () => false)
const waitingKey = ref<string>()
watch(isStale, () => {
  const act = props.acts.find(one => one.key === waitingKey.value && !one.refused)
  waitingKey.value = undefined
  if (act) void runAction(act)
}, { flush: 'post' })

async function runAction(act: PageAction) {
  if (isStale()) waitingKey.value = act.key
  else if (!act.confirm || await confirmAction(act.confirm, act.word)) emit('act', act.key)
}
</script>

<template>
  <div class="acts no-print">
    <el-tooltip v-for="act in acts" :key="act.key" :content="act.refused" :disabled="!act.refused">
      <span>
        <el-button :type="act.danger ? 'danger' : act.primary ? 'primary' : 'default'" :plain="act.danger" :size="size" :disabled="Boolean(act.refused)"
          :loading="waitingKey === act.key" @click="runAction(act)">
          {{ act.word }}
        </el-button>
      </span>
    </el-tooltip>
    <slot />
    <p v-if="fixableAct" class="hint why">{{ fixableAct.refused }} <RouterLink :to="fixableAct.mendPath!">去补全 ›</RouterLink></p>
    <p v-else-if="acts.length && acts.every(act => act.refused)" class="hint why">{{ acts[0]!.refused }}</p>
  </div>
</template>

<style scoped>
.acts { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); }
.why { margin: 0; max-width: 40em; }
</style>
