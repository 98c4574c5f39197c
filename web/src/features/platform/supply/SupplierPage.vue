<script setup lang="ts">
import { shallowRef } from 'vue'
import { call, get } from '@/api/client'
import type { Answer } from '@/api/served'
import { useDivisions } from '@/frame/divisions'
import PageTitle from '@/frame/PageTitle.vue'
import EmptyState from '@/ui/EmptyState.vue'
import RequestButton from '@/ui/RequestButton.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { copyText } from '@/ui/copyText'
import { perform, confirmAction } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText, shortText } from '@/ui/format'
import { choicesFrom, type FieldOverrides } from '@/ui/formOptions'

/** 接入平台: other platforms that supply entries using a key of their own. */
const load = useLoad(() => get('/api/suppliers'))
const supplyChoices = useLoad(() => get('/api/supply/kinds'))
const divisions = useDivisions()
const newSupplier = shallowRef<Answer<'/api/suppliers', 'post'>>()
const fitFields = (): FieldOverrides => ({
  division: { kind: 'division' },
  origin: { choices: choicesFrom(supplyChoices.data.value?.origins) }, kinds: { choices: choicesFrom(supplyChoices.data.value?.kinds) },
})
function showKey(answer: unknown) {
  newSupplier.value = answer as Answer<'/api/suppliers', 'post'>
  void load.reload()
}
const purpose = '排污许可、市场监管、供电等部门的平台接入后，可自动更新企业档案中的证照和设施信息。'
const address = `${location.origin}/api/supply/entries`
const copy = (key: string) => copyText(key)
type Supplier = Answer<'/api/suppliers'>[number]
async function disableSupplier({ id, name, lastAt }: Supplier) {
  const lastUseNote = lastAt ? `最近一次发送时间：${shortText(lastAt)}。` : '该平台尚未发送数据。'
  if (!await confirmAction(`“${name}”的密钥立即失效，且无法恢复；如需重新接入，须生成新密钥。${lastUseNote}`, '停用')) return
  await perform(() => call('POST', `/api/suppliers/${id}/end`), '已停用')
  await load.reload()
}
</script>

<template>
  <article class="card">
    <header>
      <PageTitle />
      <RequestButton path="/api/suppliers" word="新增平台" verb="生成密钥" :initial="() => ({ division: divisions.chosen, days: 365 })" :overrides="fitFields"
        @done="showKey" />
    </header>
    <p v-if="load.data.value?.length" class="hint">{{ purpose }}信息标注来源，仅限所选的种类和区划。</p>
    <p v-if="newSupplier" class="box-caution" role="alert">
      密钥仅显示一次：<code>{{ newSupplier.key }}</code> <el-button size="small" @click="copy(newSupplier.key)">复制</el-button>
      请将密钥和报送地址 <code>{{ address }}</code> 交给对方的技术人员。
    </p>
    <LoadState :load="load">
      <template #default="{ data }">
        <EmptyState v-if="!data.length" kind="empty" title="暂无接入平台"
          :detail="`${purpose}如需接入，请点击“新增平台”生成密钥，交给对方的技术人员。不接入不影响其他功能。`" />
        <section v-for="one in data" :key="one.id">
          <b>{{ plainText(one.name) }}</b> <StateTag :word="one.ended ? '已停用' : '在用'" :tone="one.ended ? 'paused' : 'good'" />
          <span>{{ one.origin }} · {{ one.divisionName }} · {{ one.kinds.join('、') }}</span>
          <span>有效至 {{ dayText(one.endsAt) }}，{{ one.lastAt ? `最近发送 ${shortText(one.lastAt)}，已提供 ${one.brought} 条` : '尚未发送' }}</span>
          <el-button v-if="!one.ended" size="small" @click="disableSupplier(one)">停用</el-button>
        </section>
      </template>
    </LoadState>
  </article>
</template>

<style scoped>
header { display: flex; justify-content: space-between; align-items: center; }
section { display: flex; flex-wrap: wrap; gap: 4px var(--gap-3); align-items: center; padding: var(--gap-3) 0; border-bottom: 1px solid var(--line); }
span { color: var(--ink-2); } code { overflow-wrap: anywhere; }
</style>
