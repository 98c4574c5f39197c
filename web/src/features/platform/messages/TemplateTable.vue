<script setup lang="ts">
import { computed, ref } from 'vue'
import { call, get } from '@/api/client'
import { useMenuChoices } from '@/frame/menuChoices'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { showSuccess } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import type { Template } from './message'

const load = useLoad(() => get('/api/messages/templates'))
const editedTemplate = ref<Template>()
const model = ref({ text: '' })
const open = computed({ get: () => editedTemplate.value !== undefined, set: on => { if (!on) editedTemplate.value = undefined } })

function edit(one: Template) {
  model.value = { text: one.text }
  editedTemplate.value = one
}
async function save() {
  await call('PUT', `/api/messages/templates/${editedTemplate.value!.kind}`, { version: editedTemplate.value!.version, text: model.value.text })
  showSuccess('已保存模板')
}
const menu = useMenuChoices()
</script>

<template>
  <h2>消息模板</h2>
  <LoadState :load="load" :rows="2">
    <template #default="{ data }">
      <table class="rows">
        <thead><tr><th scope="col">类别</th><th scope="col">样式</th><th scope="col">模板</th><th scope="col">操作</th></tr></thead>
        <tbody>
          <tr v-for="one in data" :key="one.kind">
            <td>{{ one.name }}</td>
            <td>{{ plainText(one.sample) }}</td>
            <td><StateTag :word="one.usual ? '通用' : '自定'" :tone="one.usual ? 'plain' : 'accent'" /></td>
            <td><el-button v-if="menu.whole" size="small" @click="edit(one)">修改</el-button><span v-else class="hint">由上级设置</span></td>
          </tr>
        </tbody>
      </table>
      <ActionDialog v-model="model" v-model:open="open" :title="`修改模板：${editedTemplate?.name ?? ''}`" verb="保存" :save="save" @done="load.reload()">
        <FormField v-slot="{ id }" field="text" label="模板" required hint="可用 {类别}、{级别}、{编号}、{时间}，较短的有 {简称}、{序号}、{日期}、{时刻}；须请收件人登录平台查看，不能带案情。">
          <el-input :id="id" v-model="model.text" type="textarea" :rows="3" maxlength="160" show-word-limit />
        </FormField>
      </ActionDialog>
    </template>
  </LoadState>
</template>

<style scoped>
h2 { margin-bottom: var(--gap-3); }
.rows { width: 100%; border-collapse: collapse; }
.rows th, .rows td { padding: 7px 8px; border-bottom: 1px solid var(--line); text-align: left; }
.rows th { color: var(--ink-2); font-weight: 600; white-space: nowrap; }
</style>
