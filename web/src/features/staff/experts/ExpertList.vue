<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { get } from '@/api/client'
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import { tabsOf, type Column } from '@/ui/list/columns'
import ListPage from '@/ui/ListPage.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { fieldsText, rolesText } from './expert'
import ExpertForm from './ExpertForm.vue'
import TalentLadder from './TalentLadder.vue'

const columns: Column<RowOf<'/api/experts'>>[] = [
  { key: 'name', label: '姓名', minWidth: 90, sort: true },
  { key: 'unit', label: '单位', minWidth: 180, sort: true },
  { key: 'outside', label: '来源', width: 76, text: row => (row.personId ? '本系统' : '外聘') },
  { key: 'jobTitle', label: '职称或职务', none: '未填' },
  { key: 'roles', label: '类别', text: rolesText },
  { key: 'fields', label: '专业领域', minWidth: 220, text: fieldsText },
  { key: 'gradeName', label: '梯队', width: 92 },
  { key: 'invited', label: '受邀', kind: 'number', width: 84, sort: true },
  { key: 'opinions', label: '出意见', kind: 'number', width: 96, sort: true },
  { key: 'state', label: '状态', kind: 'state', width: 80, words: words.ExpertState },
]
const [session, router, enrolling] = [useSession(), useRouter(), ref(false)]
const { data: ladder, reload } = useLoad(() => get('/api/experts/ladder'))
useLive('experts', () => void reload())
</script>

<template>
  <ListPage name="experts" title="专家库" path="/api/experts" topic="experts" :columns="columns" :states="tabsOf(words.ExpertState)" search-for="姓名、单位、专长"
    :by-division="false" :row-path="row => `/experts/${row.id}`" :empty="{ title: '专家库还是空的', detail: '负责人把业务能手、外聘专家和律师入库后，承办人就能在案件和任务里邀请他们。' }">
    <template #filters="{ filter }">
      <el-select v-model="filter.role" clearable placeholder="类别" aria-label="类别">
        <el-option v-for="({ word }, key) in words.ExpertRole" :key="key" :value="key" :label="word" />
      </el-select>
      <el-select v-model="filter.field" clearable placeholder="专业领域" aria-label="专业领域">
        <el-option v-for="({ word }, key) in words.ExpertField" :key="key" :value="key" :label="word" />
      </el-select>
      <el-select v-model="filter.grade" clearable placeholder="梯队" aria-label="梯队">
        <el-option v-for="grade in ladder?.grades" :key="grade.code" :value="grade.code" :label="grade.people.title" />
      </el-select>
    </template>
    <template v-if="session.may('keepStaffFiles')" #actions>
      <el-button type="primary" @click="enrolling = true">专家入库</el-button>
      <ExpertForm v-model:open="enrolling" :grades="ladder?.grades ?? []" @done="id => router.push(`/experts/${id}`)" />
    </template>
    <template #above><TalentLadder v-if="ladder" :ladder="ladder" /></template>
    <template v-if="session.may('readCases')" #cell-invited="{ row }">
      <RouterLink :to="`/expert-invitations?expertId=${row.id}`" @click.stop>{{ row.invited }}</RouterLink>
    </template>
    <template v-if="session.may('readCases')" #cell-opinions="{ row }">
      <RouterLink :to="`/expert-invitations?expertId=${row.id}&state=given`" @click.stop>{{ row.opinions }}</RouterLink>
    </template>
  </ListPage>
</template>
