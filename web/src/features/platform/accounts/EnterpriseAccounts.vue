<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { useDivisions } from '@/frame/divisions'
import ListPage from '@/ui/ListPage.vue'
import { tabsOf } from '@/ui/list/columns'
import { perform, confirmAction, showSuccess } from '@/ui/feedback'
import { plainText } from '@/ui/format'
import { reissue, type Firm } from './account'
import PasswordSlips from './PasswordSlips.vue'

const MOST = 200
const divisions = useDivisions()
const list = ref<{ reload: () => Promise<void>, filter: { q?: string } }>()
const slips = shallowRef<Schemas['PasswordSlip'][]>([])
const busy = ref(false)
// The list keeps what was ticked as it was then, so it begins anew after an invitation.
const round = ref(0)
const inState = (rows: Firm[], state: Firm['state']) => rows.filter(row => row.state === state)

async function print(work: () => Promise<readonly Schemas['PasswordSlip'][] | undefined>) {
  busy.value = true
  const made = await perform(work)
  busy.value = false
  if (!made) return
  slips.value = [...made]
  round.value++
}

const open = (rows: readonly Firm[]) => call('POST', '/api/enterprise-accounts', { enterpriseIds: rows.map(row => row.id) })

const inviteAll = () => print(async () => {
  const found = await get('/api/enterprise-accounts', { q: list.value?.filter.q, ...divisions.scope, state: 'none', size: MOST })
  if (found.total === 0) return void showSuccess('列出的企业都已有账号')
  const rest = found.total > MOST ? `一次最多 ${MOST} 家，其余 ${found.total - MOST} 家请再点一次。` : ''
  const asked = `为${plainText(found.items[0]!.name)}${found.items.length > 1 ? `等 ${found.items.length} 家企业` : ''}开通账号，随后打印口令条。${rest}`
  return await confirmAction(asked, '邀请') ? open(found.items) : undefined
})
</script>

<template>
  <div class="enterprise-accounts">
    <ListPage ref="list" :key="round" name="enterprise-accounts" path="/api/enterprise-accounts"
      :states="tabsOf(words.EnterpriseAccountState)" search-for="企业名称" :empty="{ title: '暂无企业', detail: '监控中心或者监管科室登记、导入污染源后，在这里为企业开通账号。' }">
      <template #actions><el-button type="primary" :loading="busy" @click="inviteAll">邀请所有没有账号的企业</el-button></template>
      <template #bulk="{ rows }">
        <el-button v-if="inState(rows, 'none').length" type="primary" size="small" :loading="busy" @click="print(() => open(inState(rows, 'none')))">
          邀请 {{ inState(rows, 'none').length }} 家
        </el-button>
        <el-button v-if="inState(rows, 'invited').length" size="small" :disabled="busy"
          @click="print(() => reissue(inState(rows, 'invited').map(row => row.accountId!)))">
          重发口令条 {{ inState(rows, 'invited').length }} 张
        </el-button>
      </template>
    </ListPage>
    <PasswordSlips v-model="slips" />
  </div>
</template>

<style scoped>
.enterprise-accounts { display: contents; }
</style>
