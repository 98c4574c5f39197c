<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import ListPage from '@/ui/ListPage.vue'
import { choice, useDevices, validityText } from './choices'
import OrderButton from './OrderButton.vue'

const [session, router, devices, isCreateOpen] = [useSession(), useRouter(), useDevices(), ref(false)]
</script>

<template>
  <ListPage name="courses" path="/api/courses" opens-at="all" :by-division="false" search-for="课程名称、简介" :row-path="row => `/courses/${row.id}`"
    :looks="{ validMonths: { label: '资格有效期', text: validityText } }" :empty="{ title: '暂无课程', detail: '负责培训的同志开设课程后，本级和下级单位均可在此查看资料、点单。' }">
    <template #actions>
      <OrderButton plain />
      <el-button v-if="session.may('runTraining')" type="primary" @click="isCreateOpen = true">开设课程</el-button>
      <RequestForm v-model:open="isCreateOpen" path="/api/courses" title="开设课程" verb="开设" :overrides="choice('deviceKind', devices)"
        @done="made => router.push(`/courses/${(made as { id: string }).id}`)" />
    </template>
  </ListPage>
</template>
