<script setup lang="ts">
import { ref } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import DateTimeText from '@/ui/DateTimeText.vue'
import FormField from '@/ui/FormField.vue'
import FormPage from '@/ui/FormPage.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { copyText } from '@/ui/copyText'
import { perform, confirmAction } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import { browserName } from './browserName'

type OwnSession = Schemas['SessionEndpointsTokenView']

const load = useLoad(() => get('/api/tokens'))
const model = ref({ name: '', days: 90 })
const newToken = ref('')
const kinds: Record<string, string> = { token: '令牌', screen: '大屏常驻显示' }
const nameOf = (row: OwnSession) => plainText(row.kind === 'browser' ? browserName(row.name) : row.name)

async function save() {
  newToken.value = (await call('POST', '/api/tokens', model.value)).token
  model.value = { name: '', days: 90 }
  await load.reload()
}

async function endSession(row: OwnSession) {
  const word = kinds[row.kind] ?? '会话'
  if (!await confirmAction(`结束${word}“${nameOf(row)}”后，相应的程序或浏览器须重新登录。`, `结束${word}`)) return
  await perform(() => call('DELETE', `/api/tokens/${row.id}`), '已结束')
  await load.reload()
}

const copy = () => copyText(newToken.value)
</script>

<template>
  <div class="me">
    <section class="card">
      <h2>登录会话与个人令牌</h2>
      <p class="hint">如发现非本人的会话，请立即结束并告知安全管理员。</p>
      <LoadState :load="load">
        <template #default="{ data }">
          <el-table :data="data" row-key="id">
            <TableColumn v-slot="{ row }" :of="data" label="名称或浏览器" min-width="240" show-overflow-tooltip>
              {{ nameOf(row) }} <StateTag v-if="row.current" word="当前会话" tone="good" />
            </TableColumn>
            <TableColumn v-slot="{ row }" :of="data" label="类型" width="90">{{ kinds[row.kind] ?? '浏览器' }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="data" label="来自" width="150">{{ row.address ?? '未记录' }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="data" label="建立" width="140"><DateTimeText :value="row.createdAt" /></TableColumn>
            <TableColumn v-slot="{ row }" :of="data" label="最近使用" width="140"><DateTimeText :value="row.seenAt" /></TableColumn>
            <TableColumn v-slot="{ row }" :of="data" label="到期" width="140"><DateTimeText :value="row.endsAt" /></TableColumn>
            <TableColumn v-slot="{ row }" :of="data" label="操作" width="80" fixed="right">
              <button type="button" class="as-link" @click="endSession(row)">结束</button>
            </TableColumn>
          </el-table>
        </template>
      </LoadState>
    </section>
    <section class="card">
      <h2>新建个人令牌</h2>
      <p class="hint">令牌让脚本以您当前岗位的权限调用接口（请求头 Authorization: Bearer 令牌）；可用的接口和示例见<RouterLink to="/manual/interface">供其他系统调用的接口</RouterLink>。</p>
      <div v-if="newToken" class="made" role="status">
        <p>新令牌仅显示一次，请立即保存：</p>
        <code>{{ newToken }}</code> <el-button size="small" @click="copy">复制</el-button>
      </div>
      <FormPage v-model="model" name="" :save="save" verb="新建" @cancel="model = { name: '', days: 90 }">
        <FormField v-slot="{ id }" field="name" label="用途名称" required>
          <el-input :id="id" v-model="model.name" maxlength="100" placeholder="例如：每日报表脚本" />
        </FormField>
        <FormField v-slot="{ id }" field="days" label="有效天数" required hint="1 到 365 天">
          <el-input-number :id="id" v-model="model.days" :min="1" :max="365" />
        </FormField>
      </FormPage>
    </section>
  </div>
</template>

<style scoped>
.me { display: flex; flex-direction: column; gap: var(--gap-4); }
.made { margin: var(--gap-3) 0; padding: var(--gap-3); background: var(--accent-soft); border-radius: var(--radius); }
.made code { font-family: var(--mono); word-break: break-all; }
section .form-page { margin-top: var(--gap-3); }
</style>
