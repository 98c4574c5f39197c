<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import ExpertForm from './ExpertForm.vue'
import TalentLadder from './TalentLadder.vue'

const [session, router, isEnrolOpen] = [useSession(), useRouter(), ref(false)]
const { data: ladder, reload } = useLoad(() => get('/api/experts/ladder'))
useLive('experts', () => void reload())
</script>

<template>
  <ListPage name="experts" path="/api/experts" search-for="姓名、单位、专长" :by-division="false" :row-path="row => `/experts/${row.id}`"
    :shows="['name', 'unit', 'outside', 'jobTitle', 'roles', 'fields', 'gradeName', 'invited', 'opinions', 'state']"
    :empty="{ title: '专家库暂无专家', detail: '负责人将业务能手、外聘专家和律师入库后，承办人可在案件和任务中发出邀请。' }">
    <template #filters="{ filter }">
      <el-select v-model="filter.grade" clearable placeholder="梯队" aria-label="梯队">
        <el-option v-for="grade in ladder?.grades" :key="grade.code" :value="grade.code" :label="grade.people.title" />
      </el-select>
    </template>
    <template v-if="session.may('keepStaffFiles')" #actions>
      <el-button type="primary" @click="isEnrolOpen = true">专家入库</el-button>
      <ExpertForm v-model:open="isEnrolOpen" :grades="ladder?.grades ?? []" @done="id => router.push(`/experts/${id}`)" />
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
