<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { call, get } from '@/api/client'
import type { Answer } from '@/api/served'
import { useDivisions } from '@/frame/divisions'
import PageTitle from '@/frame/PageTitle.vue'
import DivisionSelect from '@/ui/DivisionSelect.vue'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { copyText } from '@/ui/copyText'
import { perform, confirmAction } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { dateText, fullText, plainText } from '@/ui/format'

/** 接入平台: other platforms that supply entries using a key of their own. */
const load = useLoad(() => get('/api/suppliers'))
const supplyChoices = useLoad(() => get('/api/supply/kinds'))
const divisions = useDivisions()
const isDialogOpen = ref(false)
const newSupplier = shallowRef<Answer<'/api/suppliers', 'post'>>()
const emptyForm = () => ({ name: '', division: divisions.chosen, origin: '', kinds: [] as string[], days: 365 })
const model = ref(emptyForm())
const save = async () => { newSupplier.value = await call('POST', '/api/suppliers', model.value) }
const copy = (key: string) => copyText(key)
type Supplier = Answer<'/api/suppliers'>[number]
async function disableSupplier({ id, name, lastAt }: Supplier) {
  const lastUseNote = lastAt ? `它最近一次发送是 ${fullText(lastAt)}。` : '该平台尚未发送过。'
  if (!await confirmAction(`“${name}”的密钥立即失效，不能恢复，要重新接入只能生成新的密钥。${lastUseNote}`, '停用')) return
  await perform(() => call('POST', `/api/suppliers/${id}/end`), '已停用')
  await load.reload()
}
</script>

<template>
  <article class="card">
    <header><PageTitle /><el-button type="primary" @click="model = emptyForm(); isDialogOpen = true">新增平台</el-button></header>
    <p class="hint">排污许可、市场监管、供电等平台用自己的密钥，把档案条目发送到 <code>/api/supply/entries</code>；内容带有它的来源，只限所选的种类和区划。</p>
    <p v-if="newSupplier" class="key" role="alert">密钥只显示这一次：<code>{{ newSupplier.key }}</code> <el-button size="small"
      @click="copy(newSupplier.key)">复制</el-button></p>
    <LoadState :load="load">
      <template #default="{ data }">
        <p v-if="!data.length">暂无接入平台。</p>
        <section v-for="one in data" :key="one.id">
          <b>{{ plainText(one.name) }}</b> <StateTag :word="one.ended ? '已停用' : '在用'" :tone="one.ended ? 'paused' : 'good'" />
          <span>{{ one.origin }} · {{ one.divisionName }} · {{ one.kinds.join('、') }}</span>
          <span>有效至 {{ dateText(one.endsAt) }}，{{ one.lastAt ? `最近发送 ${fullText(one.lastAt)}，已提供 ${one.brought} 条` : '尚未发送过' }}</span>
          <el-button v-if="!one.ended" size="small" @click="disableSupplier(one)">停用</el-button>
        </section>
      </template>
    </LoadState>
    <ActionDialog v-model="model" v-model:open="isDialogOpen" title="新增平台" verb="生成密钥" :save="save" @done="load.reload()">
      <FormField v-slot="{ id }" field="name" label="平台名称" required><el-input :id="id" v-model="model.name" maxlength="50" /></FormField>
      <FormField v-slot="{ id }" field="division" label="区划" required>
        <DivisionSelect :id="id" v-model="model.division" />
      </FormField>
      <FormField v-slot="{ id }" field="origin" label="数据来源" required>
        <el-select :id="id" v-model="model.origin">
          <el-option v-for="one in supplyChoices.data.value?.origins" :key="one.code" :value="one.code" :label="one.name" />
        </el-select>
      </FormField>
      <FormField v-slot="{ id }" field="kinds" label="可以提供和查看的内容" required>
        <el-select :id="id" v-model="model.kinds" multiple filterable>
          <el-option v-for="one in supplyChoices.data.value?.kinds" :key="one.code" :value="one.code" :label="one.name" />
        </el-select>
      </FormField>
      <FormField v-slot="{ id }" field="days" label="有效天数" required><el-input-number :id="id" v-model="model.days" :min="1" :max="1095" /></FormField>
    </ActionDialog>
  </article>
</template>

<style scoped>
header { display: flex; justify-content: space-between; align-items: center; }
section { display: flex; flex-wrap: wrap; gap: 4px var(--gap-3); align-items: center; padding: var(--gap-3) 0; border-bottom: 1px solid var(--line); }
span { color: var(--ink-2); } code { overflow-wrap: anywhere; }
.key { padding: var(--gap-3); background: #fdf6e3; }
</style>
