<script setup lang="ts">
import { ref } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useSession } from '@/frame/session'
import { perform } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import { optionsOf } from '@/ui/tone'

/** The labels of a case: automatic labels are read-only, and labels set by hand can be edited. */
const props = defineProps<{ id: string, labels: readonly Schemas['ReadCaseLabelView'][] }>()
const emit = defineEmits<{ done: [] }>()
const session = useSession()
const labelNames = useLoad(() => get('/api/case-labels/names'), false)
const editedLabels = ref<string[]>()

function edit() {
  editedLabels.value = props.labels.filter(label => label.byHand).map(label => label.name)
  void labelNames.reload()
}
async function save() {
  await perform(async () => {
    await call('PUT', `/api/cases/${props.id}/labels`, { labels: editedLabels.value ?? [] })
    editedLabels.value = undefined
    emit('done')
  }, '标签已保存')
}
</script>

<template>
  <div class="labels">
    <template v-for="label in labels" :key="label.name">
      <RouterLink v-if="!editedLabels || !label.byHand" :to="`/cases?label=${encodeURIComponent(label.name)}`" :title="label.byHand ? '手工标签' : '按条件自动添加'">
        <el-tag size="small" :type="label.byHand ? 'info' : 'primary'" effect="plain">{{ plainText(label.name) }}</el-tag>
      </RouterLink>
    </template>
    <template v-if="editedLabels">
      <el-select v-model="editedLabels" multiple filterable allow-create default-first-option size="small" placeholder="选择，或输入后回车" aria-label="手工标签"
        class="choice" :options="optionsOf(labelNames.data.value)" />
      <el-button size="small" type="primary" @click="save">保存</el-button>
      <el-button size="small" text @click="editedLabels = undefined">取消</el-button>
    </template>
    <el-button v-else-if="session.may('handleTasks')" size="small" text class="no-print" @click="edit">{{ labels.length ? '修改标签' : '添加标签' }}</el-button>
  </div>
</template>

<style scoped>
.labels { display: flex; flex-wrap: wrap; gap: 4px; align-items: center; }
.choice { width: 260px; }
</style>
