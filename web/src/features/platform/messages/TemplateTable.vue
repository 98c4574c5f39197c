<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/api/client'
import { useMenuChoices } from '@/frame/menuChoices'
import RequestForm from '@/ui/RequestForm.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import type { Template } from './message'

const load = useLoad(() => get('/api/messages/templates'))
const editedTemplate = ref<Template>()
const menu = useMenuChoices()
</script>

<template>
  <h2 class="gap-below">消息模板</h2>
  <LoadState :load="load" :rows="2">
    <template #default="{ data }">
      <table class="rows ruled">
        <thead><tr><th scope="col">类别</th><th scope="col">样式</th><th scope="col">模板</th><th scope="col">操作</th></tr></thead>
        <tbody>
          <tr v-for="one in data" :key="one.kind">
            <td>{{ one.name }}</td>
            <td>{{ plainText(one.sample) }}</td>
            <td><StateTag :word="one.usual ? '通用' : '自定'" :tone="one.usual ? 'plain' : 'accent'" /></td>
            <td><el-button v-if="menu.whole" size="small" @click="editedTemplate = one">修改</el-button><span v-else class="hint">由上级设置</span></td>
          </tr>
        </tbody>
      </table>
      <RequestForm v-if="editedTemplate" open method="PUT" :path="`/api/messages/templates/${editedTemplate.kind}`" verb="保存" success="已保存模板"
        :title="`修改模板：${editedTemplate.name}`" :initial="editedTemplate" :overrides="{ text: { kind: 'long' } }"
        :extra-body="{ version: editedTemplate.version }"
        @update:open="editedTemplate = undefined" @done="load.reload()" />
    </template>
  </LoadState>
</template>

<style scoped>
.rows th { white-space: nowrap; }
</style>
