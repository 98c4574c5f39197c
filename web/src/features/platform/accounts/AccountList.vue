<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import type { Schemas } from '@/api/served'
import { roleWords } from '@/frame/roles'
import FormDrawer from '@/ui/FormDrawer.vue'
import ListPage from '@/ui/ListPage.vue'
import StateTag from '@/ui/StateTag.vue'
import { useBusy } from '@/ui/feedback'
import type { StateWord } from '@/ui/tone'
import { today } from '@/ui/format'
import { reissue, type Account } from './account'
import AccountCard from './AccountCard.vue'
import NewAccount from './NewAccount.vue'
import OpenAccount from './OpenAccount.vue'
import PasswordSlips from './PasswordSlips.vue'

const isCreateOpen = ref(false)
const list = ref<{ reload: () => Promise<void> }>()

const isForStaff = ref(true)
const slips = shallowRef<Schemas['PasswordSlip'][]>([])
const { busy, run } = useBusy()

function onCreated(slip?: Schemas['PasswordSlip']) {
  isCreateOpen.value = false
  slips.value = slip ? [slip] : []
  void list.value?.reload()
}

const unusedIds = (rows: Account[]) => rows.filter(row => row.unused && !row.disabled).map(row => row.id)

async function reissueSlips(rows: Account[]) {
  slips.value = [...await run(() => reissue(unusedIds(rows))) ?? []]
}

const states = [{ key: 'unused', word: '尚未登录' }, { key: 'loose', word: '未关联人员' }]
const stateOf = (row: Account): StateWord =>
  row.disabled ? { word: '停用', tone: 'paused' } : row.left ? { word: '已离岗', tone: 'bad' } : row.locked ? { word: '锁定', tone: 'near' }
    : row.loose ? { word: '未关联人员', tone: 'bad' } : row.unused ? { word: '尚未登录', tone: 'blue' } : { word: '正常', tone: 'good' }
const postsOf = (row: Account) => row.posts
  .filter(post => !post.until || post.until >= today())
  .map(post => `${post.organisation} ${post.title}${roleWords[post.role].startsWith(post.title) ? '' : `（${roleWords[post.role]}）`}`
    + (post.unapproved ? '（待局领导批准）' : ''))
  .join('；')
</script>

<template>
  <ListPage ref="list" name="accounts" path="/api/accounts" search-for="姓名、账号" :by-division="false"
    :lead="({ counts, total, say }) => `共 ${say('', [total, '个账号'], [counts.unused, '个尚未登录'], [counts.loose, '个未关联人员'])}。点击姓名可调整岗位或重置密码。`"
    :shows="['name', 'userName', 'state', 'factor', 'posts']" :looks="{ posts: { text: postsOf, minWidth: 340 } }"
    :states="states" :row-title="row => row.name" :empty="{ title: '暂无账号', detail: '点击“新建账号”，为工作人员或企业建立账号并授予岗位。' }">
    <template #actions>
      <el-button @click="$router.push('/opening/people')">导入人员名单</el-button>
      <el-button type="primary" @click="isCreateOpen = true">新建账号</el-button>
    </template>
    <template #bulk="{ rows }">
      <el-button size="small" :disabled="!unusedIds(rows).length" :loading="busy" @click="reissueSlips(rows)">重发密码条 {{ unusedIds(rows).length }} 张</el-button>
      <span class="hint">仅发给尚未自行设置密码的人员</span>
    </template>
    <template #cell-userName="{ row }"><span class="code">{{ row.userName }}</span></template>
    <template #cell-state="{ row }"><StateTag v-bind="stateOf(row)" /></template>
    <template #drawer="{ row, reload, close }">
      <AccountCard :account="row" @changed="reload(); close()" @reset="slips = $event; reload(); close()" />
    </template>
    <template #above>
      <FormDrawer v-slot="{ close }" v-model="isCreateOpen" title="新建账号">
        <el-radio-group v-model="isForStaff" aria-label="账号使用人" class="whose">
          <el-radio-button :value="true">本单位人员</el-radio-button>
          <el-radio-button :value="false">企业、其他机关或管理员</el-radio-button>
        </el-radio-group>
        <OpenAccount v-if="isForStaff" @opened="onCreated" @cancel="close" />
        <NewAccount v-else @saved="onCreated()" @cancel="close" />
      </FormDrawer>
      <PasswordSlips v-model="slips" />
    </template>
  </ListPage>
</template>

<style scoped>
.whose { margin-bottom: var(--gap-4); }
</style>
