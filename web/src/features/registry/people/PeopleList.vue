<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { useSession } from '@/frame/session'
import FormDrawer from '@/ui/FormDrawer.vue'
import ListPage from '@/ui/ListPage.vue'
import { dayOfCell, today } from '@/ui/format'
import PersonEdit from './PersonEdit.vue'
import { certificateStates } from './person'

const session = useSession()
const router = useRouter()
const creating = ref(false)

const states = ['valid', 'expiring', 'expired', 'lapsed', 'suspended', 'revoked', 'none'].map(key => ({ key, word: certificateStates[key]!.word }))

function onCreated(id: string) {
  creating.value = false
  void router.push(`/people/${id}`)
}
</script>

<template>
  <ListPage name="people" path="/api/people" :states="states" search-for="姓名、拼音首字母、证号"
    :lead="({ counts, say }) => say('暂无持有效执法证的人员', [counts.valid, '人执法证有效'], [counts.expiring, '人即将到期'], [counts.expired, '人已过期'],
      [counts.lapsed, '人未复训失效']) + '。证件失效的人员不能承办，请及时换证或复训。'"
    :shows="['name', 'state', 'organisation', 'jobTitle', 'certificate', 'validTo', 'daysLeft', 'post', 'divisionName']"
    :looks="{
      state: { text: row => row.state, words: certificateStates },
      certificate: { text: row => row.certificate },
      daysLeft: { text: row => (Number(row.daysLeft) < 0 ? '已过期' : row.daysLeft) },
    }"
    :row-path="row => `/people/${row.id}`"
    :empty="{ title: '暂无人员', detail: '由安全管理员导入人员名单，或逐个登记；证件有效的人员方可承办。' }">
    <template #filters="{ filter }">
      <el-date-picker v-model="filter.on" value-format="YYYY-MM-DD" placeholder="某一天的名录" aria-label="某一天的名录" class="on"
        :disabled-date="(date: Date) => dayOfCell(date) > today()" />
      <span v-if="filter.on" class="hint">当日结束时的名录；打开后显示当前档案和历次变化</span>
    </template>
    <template v-if="session.may('managePeople')" #actions>
      <el-button @click="router.push('/opening/people')">导入人员名单</el-button>
      <el-button type="primary" @click="creating = true">新增人员</el-button>
    </template>
    <template #above>
      <FormDrawer v-slot="{ close }" v-model="creating" title="新增人员">
        <PersonEdit @saved="onCreated" @cancel="close" />
      </FormDrawer>
    </template>
  </ListPage>
</template>

<style scoped>
.on { width: 150px !important; }
</style>
