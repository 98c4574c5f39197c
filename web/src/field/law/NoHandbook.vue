<script setup lang="ts">
import { online, signedOut } from '../link/link'
</script>

<template>
  <div class="pad">
    <p class="note">{{ online && !signedOut ? '正在下载法规和限值…' : '手机中暂无法规和限值。联网登录后自动下载，此后可离线查询。' }}</p>
  </div>
</template>
