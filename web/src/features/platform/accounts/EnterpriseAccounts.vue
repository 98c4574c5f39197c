<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { useDivisions } from '@/frame/divisions'
import ListPage from '@/ui/ListPage.vue'
import { tabsOf } from '@/ui/list/columns'
import { confirmAction, showSuccess, useBusy } from '@/ui/feedback'
import { plainText } from '@/ui/format'
import { reissue, type Firm } from './account'
import PasswordSlips from './PasswordSlips.vue'

const MAX_INVITES = 200
const divisions = useDivisions()
const list = ref<{ reload: () => Promise<void>, filter: { q?: string } }>()
const slips = shallowRef<Schemas['PasswordSlip'][]>([])
const { busy, run } = useBusy()
// Key of the list, incremented after an invitation to recreate it, because the list keeps ticked rows in their old state.
const listKey = ref(0)
const inState = (rows: Firm[], state: Firm['state']) => rows.filter(row => row.state === state)

async function issueSlips(work: () => Promise<readonly Schemas['PasswordSlip'][] | undefined>) {
  const newSlips = await run(work)
  if (!newSlips) return
  slips.value = [...newSlips]
  listKey.value++
}

const createAccounts = (rows: readonly Firm[]) => call('POST', '/api/enterprise-accounts', { enterpriseIds: rows.map(row => row.id) })

const inviteAll = () => issueSlips(async () => {
  const firms = await get('/api/enterprise-accounts', { q: list.value?.filter.q, ...divisions.scope, state: 'none', size: MAX_INVITES })
  if (firms.total === 0) return void showSuccess('列出的企业均已有账号')
  const restNote = firms.total > MAX_INVITES ? `一次最多 ${MAX_INVITES} 家，其余 ${firms.total - MAX_INVITES} 家请再次点击办理。` : ''
  const question = `为${plainText(firms.items[0]!.name)}${firms.items.length > 1 ? `等 ${firms.items.length} 家企业` : ''}开通账号，随后打印密码条。${restNote}`
  return await confirmAction(question, '邀请') ? createAccounts(firms.items) : undefined
})
</script>

<template>
  <div class="enterprise-accounts">
    <ListPage ref="list" :key="listKey" name="enterprise-accounts" path="/api/enterprise-accounts" opens-at="none"
      :lead="({ counts }) => (counts.none ? `${counts.none} 家企业尚无账号。无账号的企业无法在线反馈督办，请点击右上角的按钮邀请。` : '各企业均已开通账号。')"
      :states="tabsOf(words.EnterpriseAccountState)" search-for="企业名称" :empty="{ title: '暂无企业', detail: '监控中心或监管科室登记、导入污染源后，在此为企业开通账号。' }">
      <template #actions><el-button type="primary" :loading="busy" @click="inviteAll">邀请所有无账号的企业</el-button></template>
      <template #bulk="{ rows }">
        <el-button v-if="inState(rows, 'none').length" type="primary" size="small" :loading="busy"
          @click="issueSlips(() => createAccounts(inState(rows, 'none')))">
          邀请 {{ inState(rows, 'none').length }} 家
        </el-button>
        <el-button v-if="inState(rows, 'invited').length" size="small" :disabled="busy"
          @click="issueSlips(() => reissue(inState(rows, 'invited').map(row => row.accountId!)))">
          重发密码条 {{ inState(rows, 'invited').length }} 张
        </el-button>
      </template>
    </ListPage>
    <PasswordSlips v-model="slips" />
  </div>
</template>

<style scoped>
.enterprise-accounts { display: contents; }
</style>
