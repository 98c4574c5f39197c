<script setup lang="ts">
import { ArrowDown } from '@element-plus/icons-vue'
import { computed, inject, ref, watch } from 'vue'
import type { PageAction } from './nextActions'
import { confirmAction } from './feedback'
import { rankActions, type Turn } from './progress'
import { renewing } from './useLoad'

/**
 * The next lawful actions: one primary button at most, two lesser ones, and the rest under 更多. A refused action stays, with its reason.
 * `turns` are the steps that are awaited; the reader's own decides which button is primary.
 */
const props = defineProps<{ acts: readonly PageAction[], turns?: readonly Turn[], size?: 'small' }>()
const emit = defineEmits<{ act: [key: string] }>()
const ranked = computed(() => rankActions(props.acts, props.turns))
// A menu of one entry would take the room of its button.
const buttonCount = computed(() => (props.acts.length > 4 ? 3 : 4))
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
  <div class="acts no-print in-row">
    <el-tooltip v-for="act in ranked.slice(0, buttonCount)" :key="act.key" :content="act.refused" :disabled="!act.refused">
      <span>
        <el-button :type="act.danger ? 'danger' : act.primary ? 'primary' : 'default'" :plain="act.danger" :size="size" :disabled="Boolean(act.refused)"
          :loading="waitingKey === act.key" @click="runAction(act)">
          {{ act.word }}
        </el-button>
      </span>
    </el-tooltip>
    <slot />
    <el-dropdown v-if="acts.length > buttonCount" class="more-acts" trigger="click" placement="bottom-end" :teleported="false"
      :popper-options="{ strategy: 'fixed' }" @command="runAction">
      <el-button :size="size">更多<el-icon class="el-icon--right"><ArrowDown /></el-icon></el-button>
      <template #dropdown>
        <el-dropdown-menu>
          <el-dropdown-item v-for="act in ranked.slice(buttonCount)" :key="act.key" :command="act" :disabled="Boolean(act.refused)">
            <div :class="{ fault: act.danger && !act.refused }"><span>{{ act.word }}</span><small v-if="act.refused">{{ act.refused }}</small></div>
          </el-dropdown-item>
        </el-dropdown-menu>
      </template>
    </el-dropdown>
    <p v-if="fixableAct" class="hint why">{{ fixableAct.refused }} <RouterLink :to="fixableAct.mendPath!">去补全 ›</RouterLink></p>
    <p v-else-if="acts.length && acts.every(act => act.refused)" class="hint why">{{ acts[0]!.refused }}</p>
  </div>
</template>

<style scoped>
small { display: block; width: 20em; color: var(--ink-3); font-size: 12px; line-height: 1.5; white-space: normal; }
.why { margin: 0; max-width: 40em; }
</style>
