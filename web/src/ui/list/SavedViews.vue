<script setup lang="ts">
import { Collection } from '@element-plus/icons-vue'
import { computed, ref } from 'vue'
import { useRemembered } from '../remembered'
import { showSuccess } from '../feedback'
import type { ListView } from './useList'

/** Named views of one list, kept for this person: conditions, state, order, columns and density together. */
const props = defineProps<{ list: string, now: () => ListView }>()
const emit = defineEmits<{ apply: [view: ListView] }>()

const views = useRemembered<{ name: string, view: ListView }[]>(`views.${props.list}`, [])
const open = ref(false)
const newName = ref('')
const isNameTaken = computed(() => views.value.some(one => one.name === newName.value.trim()))

function saveView() {
  const name = newName.value.trim()
  if (!name) return
  const savedView = { name, view: props.now() }
  views.value = isNameTaken.value ? views.value.map(one => (one.name === name ? savedView : one)) : [...views.value, savedView]
  newName.value = ''
  showSuccess(`已保存视图“${name}”`)
}

function apply(view: ListView) {
  open.value = false
  emit('apply', view)
}
</script>

<template>
  <el-popover v-model:visible="open" trigger="click" :width="280" placement="bottom-end">
    <template #reference><el-button :icon="Collection" aria-label="我的视图" title="我的视图" /></template>
    <p v-if="views.length === 0" class="hint">暂无保存的视图。设置条件、列和排序后命名保存，下次可直接打开。</p>
    <ul class="views">
      <li v-for="one in views" :key="one.name">
        <button type="button" class="as-link" @click="apply(one.view)">{{ one.name }}</button>
        <button type="button" class="as-link drop" :aria-label="`删除视图 ${one.name}`" @click="views = views.filter(other => other.name !== one.name)">删除</button>
      </li>
    </ul>
    <form class="naming" @submit.prevent="saveView">
      <el-input v-model="newName" size="small" maxlength="20" placeholder="视图名称" aria-label="视图名称" />
      <el-button size="small" native-type="submit" :disabled="!newName.trim()">{{ isNameTaken ? '覆盖' : '保存' }}</el-button>
    </form>
  </el-popover>
</template>

<style scoped>
.views { list-style: none; margin: 0 0 var(--gap-2); padding: 0; max-height: 40vh; overflow-y: auto; }
.views li { display: flex; justify-content: space-between; gap: var(--gap-2); padding: 4px 0; }
.drop { color: var(--ink-2); }
.naming { display: flex; gap: var(--gap-2); }
</style>
