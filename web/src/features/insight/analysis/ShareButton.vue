<script setup lang="ts">
import { useRouter, type RouteLocationRaw } from 'vue-router'
import { copyText } from '@/ui/copyText'

/** Copies the URL of a view. */
const props = defineProps<{ to: RouteLocationRaw }>()
const router = useRouter()
const copy = () => copyText(location.origin + router.resolve(props.to).href, '已复制。对方只能看到其辖区和岗位权限内的数字')
</script>

<template>
  <el-button @click="copy">复制网址</el-button>
</template>
