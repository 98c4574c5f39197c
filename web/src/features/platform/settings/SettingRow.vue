<script setup lang="ts" generic="View extends { state: SettingState }">
import { useMenuChoices } from '@/frame/menuChoices'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import type { Load } from '@/ui/useLoad'
import { plainText, shortText } from '@/ui/format'
import type { SettingState } from './useSetting'

/** One setting on the page: its purpose, its current state, who set it, and a button for its form unless the value is fixed on the server. */
defineProps<{ name: string, title: string, purpose: string, verb: string, load: Load<View> }>()
defineEmits<{ edit: [] }>()
defineSlots<{ default(props: { view: View }): unknown, more?(props: { view: View }): unknown }>()
const menu = useMenuChoices()
</script>

<template>
  <section :id="`setting-${name}`" class="setting" :aria-label="title">
    <div><h2>{{ title }}</h2><p class="hint">{{ purpose }}</p></div>
    <LoadState :load="load" :rows="1">
      <template #default="{ data }">
        <div class="now">
          <slot :view="data" />
          <details v-if="data.state.fixedBy" class="hint">
            <summary><StateTag word="已固定" tone="blue" /> 由机房人员在服务器上指定，无法在此修改。</summary>
            来自<span translate="no">{{ data.state.fixedBy }}</span>
          </details>
          <p v-else-if="data.state.unreadable"><StateTag word="需重新设置" tone="bad" /> 保存的密钥无法解密，请重新填写。</p>
          <p v-else-if="data.state.changedAt" class="hint">{{ plainText(data.state.changedBy ?? '') }} {{ shortText(data.state.changedAt) }} 设置</p>
        </div>
        <p v-if="!menu.whole" class="hint">由上级的系统管理员设置</p>
        <div v-else class="buttons">
          <el-button v-if="!data.state.fixedBy" @click="$emit('edit')">{{ verb }}</el-button>
          <slot name="more" :view="data" />
        </div>
      </template>
    </LoadState>
  </section>
</template>

<style scoped>
.setting { display: grid; grid-template-columns: 280px minmax(0, 1fr) 140px; gap: var(--gap-2) var(--gap-6); padding: var(--gap-4) 0; }
.setting + .setting { border-top: 1px solid var(--line); }
.now, .buttons { display: grid; gap: var(--gap-1); align-content: start; overflow-wrap: anywhere; }
.buttons { gap: var(--gap-2); text-align: center; } .buttons :deep(.el-button) { margin: 0; }
@media (max-width: 1000px) { .setting { grid-template-columns: minmax(0, 1fr); } .buttons { justify-content: flex-start; } }
</style>
